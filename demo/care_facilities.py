"""Who treats cancer in the demonstration: invented facilities in real towns, their licences and their 3Cs.

No real facility is given a licence or a board: a reader would take it for true.
"""

from datetime import date
from itertools import cycle

from association.organisations.models import (
    CancerActivity,
    Organisation,
    OrganisationContact,
    TreatmentLicence,
)
from care.models import AssociatedSite, CentreAttachment, DeclaredActivity
from demo.chance import lots_of
from demo.organisations import MARK, Builder

LICENSED_ON, SOURCE = date(2025, 1, 6), "Autorisation inventée pour la démonstration"
#: The 3Cs that are no members of the network.
MORE_CENTRES = [
    ("3C Gévaudan et Margeride", "Mende"), ("3C Armagnac et Lomagne", "Auch"),
    ("3C Comminges et Couserans", "Saint-Gaudens"), ("3C Narbonnais et Minervois", "Narbonne"),
    ("3C Bassin alésien", "Alès"), ("3C Grands Causses et Larzac", "Millau"),
    ("3C Portes d’Ariège", "Pamiers"), ("3C Littoral sétois", "Sète"),
]  # fmt: skip
#: Authorised facilities of each town: 82 in all.
TOWNS = {
    "Toulouse": 13, "Montpellier": 11, "Nîmes": 6, "Perpignan": 6, "Béziers": 5, "Albi": 3, "Castres": 3,
    "Montauban": 4, "Tarbes": 4, "Rodez": 3, "Cahors": 2, "Carcassonne": 3, "Narbonne": 3, "Alès": 3,
    "Auch": 2, "Mende": 1, "Millau": 2, "Pamiers": 2, "Saint-Gaudens": 2, "Sète": 2, "Foix": 2,
}  # fmt: skip
#: Where the eleven associated sites are.
ASSOCIATED = (
    "Mende",
    "Auch",
    "Cahors",
    "Millau",
    "Foix",
    "Alès",
    "Castres",
    "Tarbes",
    "Narbonne",
    "Rodez",
    "Albi",
)
PLANTS = (
    "Tilleuls", "Micocouliers", "Genêts", "Cyprès", "Amandiers", "Lauriers", "Bruyères", "Cèdres", "Oliviers",
    "Platanes", "Acacias", "Arbousiers", "Peupliers", "Châtaigniers", "Jonquilles", "Violettes", "Glycines",
    "Mûriers", "Tamaris", "Buis", "Érables", "Figuiers", "Noyers", "Saules", "Iris", "Asphodèles", "Cistes",
    "Gentianes", "Hêtres", "Myrtes", "Pivoines",
)  # fmt: skip
KINDS = (("Hôpital", "ch"), ("Clinique", "clinique"), ("Institut", "espic"))
#: What the first facility of a town holds; in the two largest, it holds everything.
USUAL = ("ME025", "ME028", "ME030", "ME038", "ME042")
OTHERS = ("ME025", "ME026", "ME027", "ME028", "ME029", "ME030", "ME042")
ALL = (
    "ME030",
    "ME032",
    "ME033",
    "ME034",
    "ME035",
    "ME036",
    "PTS03",
    "PTS05",
    "ME037",
    "ME038",
    "ME039",
    "ME040",
    "ME043",
    "ME044",
)


def make():
    """Returns [(facility, its 3C, the codes of its licences)] of the authorised ones."""
    builder = Builder()
    centres = _centres(builder)
    names = ((f"{kind} des {plant}{MARK}", code) for plant, (kind, code) in zip(cycle(PLANTS), cycle(KINDS)))
    towns = [*(town for town, count in TOWNS.items() for _ in range(count)), *ASSOCIATED]
    made = Organisation.objects.bulk_create(builder.organisation(*next(names), town) for town in towns)
    turns = {town: cycle(centres.get(town) or centres["Pamiers"]) for town in TOWNS}
    centre_of = {facility: next(turns[facility.city]) for facility in made}
    CentreAttachment.objects.bulk_create(
        CentreAttachment(facility=facility, centre=centre, start_on=LICENSED_ON)
        for facility, centre in centre_of.items()
    )
    authorised, first = made[: -len(ASSOCIATED)], {}
    codes = {one: _codes(one, first.setdefault(one.city, one) is one) for one in authorised}
    _license(codes)
    for site in made[-len(ASSOCIATED) :]:
        AssociatedSite.objects.create(
            directory="associatedsite", slug=site.slug, title="Chimiothérapie de proximité",
            organisation=site, partner=first[site.city], agreed_on=LICENSED_ON, phone=site.phone,
            validated_on=date(2026, 3, 12), changed_on=date(2026, 2, 20),
        )  # fmt: skip
    return [(one, centre_of[one], codes[one]) for one in authorised]


def _centres(builder):
    """{town: its 3Cs}."""
    members = list(Organisation.objects.members().filter(type__code="3c"))
    more = Organisation.objects.bulk_create(
        builder.organisation(name + MARK, "3c", town) for name, town in MORE_CENTRES
    )
    OrganisationContact.objects.bulk_create(
        OrganisationContact(
            organisation=one, label="Secrétariat", phone=one.phone, email=one.email, public=True, sort_order=0
        )
        for one in more
    )
    found = {}
    for centre in (*members, *more):
        found.setdefault(centre.city, []).append(centre)
    return found


def _codes(facility, is_first):
    if is_first:
        return ALL if TOWNS[facility.city] > 10 else USUAL
    chance = lots_of(facility.name)
    return sorted(chance.sample(OTHERS, chance.randint(2, 4)))


def _license(codes):
    activities = CancerActivity.objects.in_bulk(field_name="code")
    TreatmentLicence.objects.bulk_create(
        TreatmentLicence(organisation=one, activity=activities[code], start_on=LICENSED_ON, source=SOURCE)
        for one, its in codes.items()
        for code in its
    )
    thorax = [one for one, its in codes.items() if "ME026" in its][:3]
    DeclaredActivity.objects.bulk_create(
        DeclaredActivity(organisation=one, activity=activities["ME026"], year=2025, count=count)
        for one, count in zip(thorax, (38, 61, 112), strict=True)
    )
