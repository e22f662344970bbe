"""Invented clinical trials at the fictitious facilities. Their title and their number say so."""

from datetime import timedelta
from itertools import cycle

from association.organisations.models import Organisation, TumourSite
from association.organisations.towns import parse_town_query
from care.models import CentreAttachment, Trial
from care.trials.rules import Phase, Recruitment
from care.trials.services import sites
from cms.core.dated import today
from demo.size import by_size

TOWNS = ("Toulouse", "Montpellier", "Nîmes", "Perpignan", "Rodez")
#: (tumour site, cancer, biological criterion).
SUBJECTS = (
    ("thorax", "cancer du poumon", "Mutation activatrice de l’EGFR"),
    ("senologie", "cancer du sein", "Tumeur HER2 positive"),
    ("digestif", "cancer du côlon", "Mutation KRAS G12C"),
    ("gynecologie", "cancer de l’ovaire", "Mutation BRCA1 ou BRCA2"),
    ("urologie", "cancer de la prostate", "Fixation du PSMA en imagerie"),
    ("hematologie", "lymphome", "Expression du CD20"),
    ("dermatologie", "mélanome", "Mutation BRAF V600"),
    ("pediatrie", "neuroblastome de l’enfant", "Amplification de MYCN"),
    ("polyvalente", "tumeurs solides", "Fusion NTRK"),
)
STAGES = (("stade avancé", Phase.TWO), ("après la chirurgie", Phase.THREE), ("en rechute", Phase.ONE_TWO))
STATUSES = (*[Recruitment.OPEN] * 4, Recruitment.SOON, Recruitment.OPEN, Recruitment.CLOSED)
CRITERIA = (
    "Critères d’inclusion (inventés) :\n* {marker}\n* État général conservé\n"
    "Critères d’exclusion :\n* Traitement antérieur par la molécule étudiée"
)


def create_trials() -> None:
    """Create the trials. The last two await confirmation, at a site whose facility is still to be chosen."""
    facilities = Organisation.objects.filter(pk__in=CentreAttachment.objects.values("facility"))
    first_by_town = {facility.city: facility for facility in facilities.order_by("-pk")}
    tumour_sites = TumourSite.objects.in_bulk(field_name="code")
    statuses = cycle(STATUSES)
    towns = cycle(TOWNS)
    wanted = [(stage, subject) for stage in by_size(small=STAGES[:1], full=STAGES) for subject in SUBJECTS]
    wanted += [(("en entretien", Phase.THREE), subject) for subject in SUBJECTS[:2]]
    for number, ((stage, phase), (code, cancer, marker)) in enumerate(wanted, start=1):
        is_new = number > len(wanted) - 2
        trial = Trial.objects.create(
            other_number=f"FICTIF-{number:03}",
            title=f"Essai fictif OCC-{number} : {cancer}, {stage}",
            summary="Cet essai est inventé pour la démonstration : ne pas l’utiliser pour soigner.",
            sponsor="Promoteur fictif",
            phase=phase,
            for_adults=code != "pediatrie",
            for_children=code == "pediatrie",
            criteria=CRITERIA.format(marker=marker),
            state=Trial.State.TO_CONFIRM if is_new else Trial.State.PUBLISHED,
            checked_on=today() - timedelta(days=200 if number == 5 else number),
        )
        trial.tumour_sites.add(tumour_sites[code])
        trial_sites = [sites.build_site_at_facility(first_by_town[next(towns)]) for _ in range(2)]
        town = parse_town_query("31000", ())
        if is_new and town:
            trial_sites.append(sites.build_site_in_town("Fictitious University Hospital", town))
        for site in trial_sites:
            site.trial = trial
            sites.set_local_status(site, next(statuses))
            site.save()
