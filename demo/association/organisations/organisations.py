"""The invented organisations: coordination centres, professionals, patients, networks."""

import csv

from django.utils import timezone

from association.organisations.models import Organisation, OrganisationContact, OrganisationType, Partnership
from demo.key_dates import FOUNDING
from demo.utils.files import DATA_DIR
from demo.utils.randomness import seeded_random

#: The source of every invented organisation, which distinguishes it from the real ones.
SOURCE = "Organisation inventée pour la démonstration"

#: The phone number prefixes that ARCEP reserves for fiction, by zone.
FICTION_PHONE_PREFIXES = {"05": "05 36 49", "04": "04 65 71"}
ZONE_04 = {"11", "30", "34", "48", "66"}

#: Partners: (name, type, town, kind, subject). The two authorities are real, so they get no contact details.
PARTNERS = [
    ("Agence régionale de santé Occitanie", "ars", "Montpellier", "institution", "Tutelle régionale"),
    ("Institut national du cancer", "inca", None, "institution", "Tutelle nationale"),
    ("Cancéropôle du Midi", "canceropole", "Toulouse", "canceropole", "Recherche clinique"),
    (
        "Réseau régional voisin de l’Ouest",
        "reseau-regional",
        None,
        "neighbour",
        "Recours partagé",
    ),
    ("Réseau régional voisin de l’Est", "reseau-regional", None, "neighbour", "Recours partagé"),
    ("Université du Midi", "universite", "Toulouse", "research", "Formation et recherche"),
    (
        "Fédération des aidants du Midi",
        "association-patients",
        "Albi",
        "association",
        "Information",
    ),
]


#: Duplicates: (existing name, name of the duplicate, type, town).
DUPLICATES = [
    (
        "3C Toulouse Nord",
        "Centre de coordination en cancérologie de Toulouse Nord",
        "3c",
        "Toulouse",
    ),
    ("Cancéropôle du Midi", "CANCEROPOLE MIDI", "canceropole", "Toulouse"),
]


def is_invented(organisation):
    return organisation.source == SOURCE


def get_seed(organisation):
    """Return the seed of an organisation's random draws. The assemblies' quorums depend on its exact text."""
    return f"{organisation.name} (démonstration)" if is_invented(organisation) else organisation.name


def read_csv_rows(name):
    with (DATA_DIR / name).open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file, delimiter=";"))


def create_organisations():
    """Make the invented organisations of organisations.csv. Returns {name: Organisation}."""
    builder = OrganisationBuilder()
    created = Organisation.objects.bulk_create(
        [builder.organisation(r["name"], r["type"], r["town"]) for r in read_csv_rows("organisations.csv")]
    )
    OrganisationContact.objects.bulk_create(
        OrganisationContact(
            organisation=o, label="Secrétariat", phone=o.phone, email=o.email, public=True, sort_order=0
        )
        for o in created
    )
    return {organisation.name: organisation for organisation in created}


def create_duplicates():
    """Create duplicates of two fictitious organisations, for the « Doublons » screen."""
    builder = OrganisationBuilder()
    again = []
    for first, name, kind, town in DUPLICATES:
        known = Organisation.objects.get(name=first)
        organisation = builder.organisation(name, kind, town)
        organisation.phone = known.phone
        organisation.email = ""
        organisation.street = known.street.replace("rue de", "R DE").upper()
        again.append(organisation)
    Organisation.objects.bulk_create(again)


def create_partners():
    builder = OrganisationBuilder()
    organisations = [builder.organisation(name, kind, town) for name, kind, town, _, _ in PARTNERS]
    for organisation in organisations:
        if organisation.type.code in ("ars", "inca"):
            organisation.email = organisation.phone = organisation.notes = ""
            organisation.source = ""
            organisation.latitude = organisation.longitude = None
    created = Organisation.objects.bulk_create(organisations)
    Partnership.objects.bulk_create(
        [
            Partnership(organisation=organisation, kind=kind, subject=subject, start_on=FOUNDING)
            for organisation, (_, _, _, kind, subject) in zip(created, PARTNERS, strict=True)
        ]
    )


class OrganisationBuilder:
    """A builder of unsaved organisations, whose location and phone number are derived from their name."""

    def __init__(self):
        self.types = {entry.code: entry for entry in OrganisationType.objects.all()}
        self.towns = {row["town"]: row for row in read_csv_rows("towns.csv")}
        self.today = timezone.localdate()

    def organisation(self, name, type_code, town_name):
        rng = seeded_random(name)
        kinds = Organisation.Kind
        organisation = Organisation(
            name=name,
            # A coordination centre is a unit of its hospitals, not a legal entity.
            kind=kinds.OTHER if type_code == "3c" else kinds.LEGAL_ENTITY,
            type=self.types[type_code],
            source=SOURCE,
        )
        if town_name:
            self.settle(organisation, self.towns[town_name], rng)
        organisation.prepare_for_save()
        organisation.email = f"contact@{organisation.slug[:60]}.invalid"
        return organisation

    def settle(self, organisation, town, rng):
        """Set an address near the town centre and a fictitious phone number."""
        organisation.street = f"{rng.randint(1, 60)} rue de l’Exemple"
        organisation.postcode = town["postcode"]
        organisation.city = town["town"]
        organisation.department_id = town["department"]
        organisation.latitude = round(float(town["latitude"]) + rng.uniform(-0.015, 0.015), 5)
        organisation.longitude = round(float(town["longitude"]) + rng.uniform(-0.015, 0.015), 5)
        beginning = FICTION_PHONE_PREFIXES["04" if town["department"] in ZONE_04 else "05"]
        organisation.phone = f"{beginning} {rng.randint(0, 99):02d} {rng.randint(0, 99):02d}"
