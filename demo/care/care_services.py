"""650 care services at fictitious facilities and associations, with a few pending change requests."""

from datetime import date, timedelta
from itertools import cycle, islice

from association.organisations.models import Organisation, SupportiveCare, TumourSite
from association.records.names import slug_for
from care.care_services.kinds import COORDINATION, HOME_CARE, SUPPORT
from care.entries.services import changes
from care.models import (
    CareService,
    CentreAttachment,
    DccDeployment,
    EntryConfirmation,
    RegionalNeed,
)
from cms.core.dated import today
from demo.association.organisations.organisations import OrganisationBuilder
from demo.care.facilities import TOWNS
from demo.size import by_size
from demo.utils.randomness import seeded_random

COUNT = 650
CONTACT_EMAIL = "psychologue@demo.invalid"
#: The towns whose main facility lists its supportive care in the small demonstration.
SMALL_SIZE_TOWNS = ("Toulouse", "Montpellier", "Nîmes", "Perpignan", "Rodez", "Millau", "Mende")
LARGE = ("Toulouse", "Montpellier", "Nîmes", "Perpignan")
#: (title, supportive care codes, summary), the most common first.
SUPPORTS = [
    (
        "Consultation de psychologie",
        "psychologique soutien-proches",
        "Pour parler de ce que vous vivez, seul ou en famille.",
    ),
    (
        "Service social",
        "social reprise-emploi",
        "Droits, aides à la maison, garde des enfants, retour au travail.",
    ),
    (
        "Consultation de diététique",
        "dietetique-nutrition",
        "Des conseils pour manger malgré la fatigue et les nausées.",
    ),
    ("Consultation de la douleur", "douleur", "Un médecin et une infirmière cherchent ce qui vous soulage."),
    (
        "Activité physique adaptée",
        "activite-physique hygiene-de-vie",
        "En petit groupe, à votre rythme, après un bilan.",
    ),
    ("Soins de socio-esthétique", "socio-esthetique", "Peau, ongles, foulards et perruques."),
    ("Consultation de sexologie", "sexualite", "Seul ou en couple."),
    ("Kinésithérapie", "reeducation", "Drainage d’un lymphœdème, rééducation après une opération."),
    ("Consultation de tabacologie", "sevrage", "Une aide pour arrêter le tabac ou l’alcool."),
    (
        "Équipe de soins palliatifs",
        "soins-palliatifs douleur",
        "Pour le confort de chaque jour, à l’hôpital ou chez soi.",
    ),
]
IN_TOWN = [
    ("psychologue", "psychologique"),
    ("diététicienne", "dietetique-nutrition"),
    ("enseignante en activité physique adaptée", "activite-physique"),
]
NAMES = (
    "Claire Aubrac",
    "Inès Larzac",
    "Lise Quercy",
    "Maud Ségala",
    "Nora Vidourle",
    "Odile Espinouse",
    "Rose Albères",
)
ORGANS = {
    "digestif": "côlon",
    "senologie": "sein",
    "thorax": "poumon",
    "urologie": "prostate",
    "gynecologie": "ovaire",
}
HOURS = (
    "Du lundi au vendredi, de 9 h à 17 h",
    "Mardi et jeudi, sur rendez-vous",
    "Lundi, mercredi et vendredi matin",
)


def create_care_services(staff):
    facilities = list(
        Organisation.objects.filter(pk__in=CentreAttachment.objects.values("facility")).order_by("pk")
    )
    first_by_town = {record.city: record for record in reversed(facilities)}
    wanted = [
        *_iter_town_services(first_by_town),
        *_iter_large_town_services(first_by_town),
        *_iter_private_practices(first_by_town),
        *_iter_supportive_care_services(
            by_size(small=[first_by_town[town] for town in SMALL_SIZE_TOWNS], full=facilities)
        ),
    ]
    coordination = list(_iter_coordination_services(first_by_town))
    services = _create_services([*islice(wanted, COUNT - len(coordination)), *coordination])
    stages = cycle(["en-service"] * 8 + ["formation", "prevu"])
    DccDeployment.objects.bulk_create(
        DccDeployment(
            organisation=record,
            stage=stage,
            trained_count=4 + rank % 9,
            accounts=10 + rank if stage == "en-service" else 0,
        )
        for rank, (record, stage) in enumerate(zip(facilities, stages, strict=False))
    )
    RegionalNeed.objects.create(
        topic=RegionalNeed.Topic.VIDEO,
        title="Une salle de visioconférence pour les RCP",
        organisation=first_by_town["Mende"],
    )
    moved = next(
        record
        for record in services
        if record.organisation == first_by_town["Mende"] and "douleur" in record.title
    )
    changes.propose(entry=moved, values={"phone": "04 65 71 99 99"}, checked=True, user=staff)
    changes.propose(entry=services[-1], values={"hours": "Le jeudi seulement"}, checked=False)


def _iter_town_services(firsts):
    """Yield information and support services for each town, and home care for all departments but one."""
    builder = OrganisationBuilder()
    served = {"32"}
    created = Organisation.objects.bulk_create(
        builder.organisation(f"Maison des patients, {town}", "association-patients", town) for town in TOWNS
    )
    for rank, house in enumerate(created):
        free = {"price": "gratuit", "for_relatives": True}
        yield (
            house,
            "associations",
            "Accueil et groupe de parole",
            free
            | {
                "care_types": "groupe-parole",
                "summary": "Des bénévoles qui ont connu la maladie vous accueillent.",
            },
        )
        yield (
            house,
            SUPPORT,
            "Écoute par une psychologue",
            free
            | {
                "care_types": "psychologique soutien-proches",
                "summary": "Jusqu’à six entretiens, sans ordonnance.",
            },
        )
        yield firsts[house.city], "information", "Espace de rencontre et d’information (ERI)", free
        if house.department_id not in served:
            served.add(house.department_id)
            yield (
                firsts[house.city],
                HOME_CARE,
                "Hospitalisation à domicile",
                {
                    "price": "rembourse",
                    "modality": "domicile",
                    "towns_served": house.department_id,
                    "chemo_trained_on": date(2025, 3, 3) if rank % 4 else None,
                    "chemo_authorised_on": date(2025, 9, 1) if rank % 2 else None,
                    "access": "Votre médecin fait la demande.",
                },
            )


def _iter_coordination_services(firsts):
    """Yield a coordination service (DAC) for each department."""
    hosts = {firsts[town].department_id: firsts[town] for town in reversed(TOWNS)}
    for code, host in sorted(hosts.items()):
        yield (
            host,
            COORDINATION,
            f"DAC {host.department.name}",
            {
                "price": "gratuit",
                "for_relatives": True,
                "towns_served": code,
                "summary": "Une infirmière fait le point, puis organise les aides avec le médecin traitant.",
                "waiting_time": "deux jours ouvrés",
            },
        )


def _iter_large_town_services(firsts):
    for town in by_size(small=LARGE[:2], full=LARGE):
        at = firsts[town]
        covered = {"price": "rembourse"}
        if town != "Perpignan":
            yield (
                at,
                "fertilite",
                "Centre de préservation de la fertilité",
                covered
                | {
                    "waiting_time": "48 heures",
                    "techniques": "Ovocytes, spermatozoïdes, tissu ovarien.",
                    "for_children": town != "Nîmes",
                    "crisis_access": "Urgences seulement : appelez avant de venir.",
                },
            )
            yield (
                at,
                "plateformes",
                "Plateforme de génétique moléculaire",
                {"techniques": "Panel de gènes.", "waiting_time": "Dix jours"},
            )
            yield at, "emrc", "Équipe mobile de recherche clinique", {"criteria": "Pour ouvrir un essai."}
            yield at, "tumorotheques", "Tumorothèque", {"criteria": "Fragment congelé dans la demi-heure."}
        yield at, "genetique", "Consultation d’oncogénétique", covered | {"waiting_time": "Trois mois"}
        yield at, "education", "Bien prendre son traitement par comprimés", {"price": "gratuit"}
        for site, organ in ORGANS.items():
            yield (
                at,
                "recours",
                f"Second avis, {organ}",
                covered
                | {
                    "sites": site,
                    "recourse_type": "second-avis",
                    "review_on": today() + timedelta(days=300),
                    "access": "Votre médecin envoie le dossier au secrétariat, qui vous rappelle.",
                },
            )


def _iter_private_practices(firsts):
    for rank, (town, name, (work, care)) in enumerate(zip(TOWNS, cycle(NAMES), cycle(IN_TOWN))):
        at = firsts[town]
        yield (
            None,
            SUPPORT,
            f"{name}, {work}",
            {
                "care_types": care,
                "price": "payant",
                "cost": "45 € la séance",
                "street": "2 place de l’Exemple",
                "postcode": at.postcode,
                "city": town,
                "phone": f"{at.phone[:8]} 98 {rank:02}",
                "contact_email": f"cabinet{rank}@demo.invalid" if rank else CONTACT_EMAIL,
            },
        )


def _iter_supportive_care_services(facilities):
    """Yield the services one type at a time, so that the COUNT limit cuts off the rarest."""
    for rank, (title, care_types, summary) in enumerate(SUPPORTS):
        for facility in facilities:
            rng = seeded_random(f"{title} {facility.name}")
            if rng.random() < (0.9, 0.85, 0.8, 0.7, 0.55, 0.4, 0.2, 0.08, 0.07, 1)[rank] or (
                rank == 3 and facility.city == "Mende"
            ):
                yield (
                    facility,
                    SUPPORT,
                    title,
                    {
                        "care_types": care_types,
                        "summary": summary,
                        "open_to_all": rng.random() < 0.7,
                        "price": rng.choice(("gratuit", "gratuit", "rembourse")),
                        "for_relatives": rank < 2,
                    },
                )


def _create_services(wanted):
    lists = {"care_types": SupportiveCare, "sites": TumourSite}
    keys = {name: dict(model.objects.values_list("code", "pk")) for name, model in lists.items()}
    services = []
    links = {name: [] for name in lists}
    for rank, (organisation, kind, title, fields) in enumerate(wanted):
        fields = dict(fields)
        rng = seeded_random(f"{title} {rank}")
        codes = {name: fields.pop(name, "").split() for name in lists}
        age = rng.choices((rng.randint(5, 300), rng.randint(370, 410)), (12, 1))[0]
        confirmed_on = today() - timedelta(days=age)
        name = f"{title} {organisation.town}" if organisation else "professionnel de ville"
        contacts = {}
        if organisation:
            contacts = {
                "phone": f"{organisation.phone[:8]} 97 {rank % 100:02}",
                "professional_email": organisation.email.replace("contact@", "soins@"),
                "referral": "Un courrier et le dernier compte rendu suffisent.",
            }
        service = CareService.objects.create(
            directory="careservice", slug=slug_for(name, str(rank)), title=title, organisation=organisation,
            kind=kind, hours=rng.choice(HOURS), opened_on=date(2025, 1, 20),
            validated_on=date(2025, 3, 13),
            changed_on=confirmed_on, confirmed_on=confirmed_on, **contacts | fields,
        )  # fmt: skip
        services.append(service)
        for name in lists:
            links[name] += [(service.pk, keys[name][code]) for code in codes[name]]
    for name, pairs in links.items():
        through = getattr(CareService, name).through
        through.objects.bulk_create(through(None, *pair) for pair in pairs)
    EntryConfirmation.objects.bulk_create(
        EntryConfirmation(entry=saved, on=saved.confirmed_on, method=EntryConfirmation.Method.LINK)
        for saved in services
    )
    return services
