"""Fictitious cancer facilities in real towns, with their licences and 3Cs.

No real facility is given a licence or a tumour board, because a reader could believe it.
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
from demo.association.organisations.organisations import OrganisationBuilder
from demo.size import by_size
from demo.utils.randomness import seeded_random

LICENSED_ON = date(2025, 1, 6)
SOURCE = "Autorisation inventée pour la démonstration"
#: The 3Cs that are not members of the network.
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
#: In the small demonstration, the other towns have one.
SMALL_SIZE_TOWNS = {"Toulouse": 3, "Montpellier": 3, "Rodez": 3}
#: The towns of the eleven associated sites.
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
    "Sorbiers", "Micocouliers", "Genêts", "Cyprès", "Amandiers", "Lauriers", "Bruyères", "Ajoncs", "Romarins",
    "Platanes", "Camélias", "Arbousiers", "Peupliers", "Grenadiers", "Jonquilles", "Violettes", "Glycines",
    "Mûriers", "Tamaris", "Buis", "Érables", "Figuiers", "Noyers", "Saules", "Iris", "Asphodèles", "Cistes",
    "Gentianes", "Hêtres", "Myrtes", "Pivoines",
)  # fmt: skip
KINDS = (("Hôpital", "ch"), ("Clinique", "clinique"), ("Institut", "espic"))
#: The licences of the first facility of a town. In the two largest towns, it holds all of them.
USUAL = ("ME025", "ME028", "ME030", "ME038", "ME042")
OTHERS = ("ME025", "ME026", "ME027", "ME028", "ME029", "ME030", "ME042")
ALL = (
    "ME030",
    "ME032",
    "ME033",
    "ME034",
    "ME035",
    "ME036",
    "PTS02",
    "PTS03",
    "PTS04",
    "PTS05",
    "PTS06",
    "PTS08",
    "ME037",
    "ME038",
    "ME039",
    "ME040",
    "ME043",
    "ME044",
)


def create_facilities():
    """Create the facilities and return (facility, 3C, licence codes) for the authorised ones."""
    builder = OrganisationBuilder()
    centres = _create_centres(builder)
    names = ((f"{kind} des {plant}", code) for plant, (kind, code) in zip(cycle(PLANTS), cycle(KINDS)))
    towns = [*(town for town in TOWNS for _ in range(_count_facilities(town))), *ASSOCIATED]
    created = Organisation.objects.bulk_create(builder.organisation(*next(names), town) for town in towns)
    turns = {town: cycle(centres.get(town) or centres["Pamiers"]) for town in TOWNS}
    centre_by_facility = {facility: next(turns[facility.city]) for facility in created}
    CentreAttachment.objects.bulk_create(
        CentreAttachment(facility=facility, centre=centre, start_on=LICENSED_ON)
        for facility, centre in centre_by_facility.items()
    )
    authorised = created[: -len(ASSOCIATED)]
    first = {}
    codes = {
        hospital: _pick_licence_codes(hospital, first.setdefault(hospital.city, hospital) is hospital)
        for hospital in authorised
    }
    _create_licences(codes)
    for site in created[-len(ASSOCIATED) :]:
        AssociatedSite.objects.create(
            directory="associatedsite", slug=site.slug, title="Chimiothérapie de proximité",
            organisation=site, partner=first[site.city], agreed_on=LICENSED_ON, phone=site.phone,
            validated_on=date(2026, 3, 12), changed_on=date(2026, 2, 20),
        )  # fmt: skip
    return [(hospital, centre_by_facility[hospital], codes[hospital]) for hospital in authorised]


def _count_facilities(town: str) -> int:
    return by_size(small=SMALL_SIZE_TOWNS.get(town, 1), full=TOWNS[town])


def _create_centres(builder):
    """Create the non-member 3Cs and return all 3Cs grouped by town."""
    members = list(Organisation.objects.members().filter(type__code="3c"))
    more = Organisation.objects.bulk_create(
        builder.organisation(name, "3c", town) for name, town in MORE_CENTRES
    )
    OrganisationContact.objects.bulk_create(
        OrganisationContact(
            organisation=new_centre,
            label="Secrétariat",
            phone=new_centre.phone,
            email=new_centre.email,
            public=True,
            sort_order=0,
        )
        for new_centre in more
    )
    centres_by_town = {}
    for centre in (*members, *more):
        centres_by_town.setdefault(centre.city, []).append(centre)
    return centres_by_town


def _pick_licence_codes(facility, is_first):
    if is_first:
        return ALL if TOWNS[facility.city] > 10 else USUAL
    rng = seeded_random(facility.name)
    return sorted(rng.sample(OTHERS, rng.randint(2, 4)))


def _create_licences(codes):
    activities = CancerActivity.objects.in_bulk(field_name="code")
    TreatmentLicence.objects.bulk_create(
        TreatmentLicence(
            organisation=facility, activity=activities[code], start_on=LICENSED_ON, source=SOURCE
        )
        for facility, licence_codes in codes.items()
        for code in licence_codes
    )
    thorax = [facility for facility, licence_codes in codes.items() if "ME026" in licence_codes][:3]
    DeclaredActivity.objects.bulk_create(
        DeclaredActivity(organisation=facility, activity=activities["ME026"], year=2025, count=count)
        for facility, count in zip(thorax, (38, 61, 112), strict=False)
    )
