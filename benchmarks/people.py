"""People for the benchmark: as many as wanted, with an address, a post and a profession each."""

from datetime import date

from django.core.management import call_command

from association.organisations.models import Department, Organisation
from association.people.models import Affiliation, Person, PersonEmail, Profession, Specialty
from benchmarks import measuring
from demo.association.people.identities import FIRST_NAMES, LAST_NAMES, make_rpps

ORGANISATIONS = 200
#: One person in this many is a duplicate of another.
DUPLICATE_INTERVAL = 100


def fill(number, organisation_count=ORGANISATIONS):
    """Make that many people around some organisations, in place of those there were."""
    measuring.progress(f"Creating {number} people")
    _fill(number, organisation_count)
    measuring.vacuum()


def _fill(number, organisation_count):
    call_command("load_reference", verbosity=0)
    for model in (Person, Organisation):
        model.objects.all().delete()
    departments = list(Department.objects.filter(region__name="Occitanie"))
    organisations = [
        Organisation(
            name=f"ORGANISATION {rank}",
            display_name=f"Organisation {rank}",
            slug=f"organisation-{rank}",
            kind=Organisation.Kind.LEGAL_ENTITY,
            department=departments[rank % len(departments)],
        )
        for rank in range(organisation_count)
    ]
    for organisation in organisations:
        organisation.prepare_for_save()
    Organisation.objects.bulk_create(organisations)
    people = [build_person(rank) for rank in range(number)]
    for person in people:
        person.prepare_for_save()
    Person.objects.bulk_create(people, batch_size=1000)
    PersonEmail.objects.bulk_create(
        [
            PersonEmail(
                person=person,
                address=f"personne{rank - rank % DUPLICATE_INTERVAL}.{rank}@demo.invalid",
                preferred=True,
            )
            for rank, person in enumerate(people)
        ],
        batch_size=1000,
    )
    Affiliation.objects.bulk_create(
        [
            Affiliation(
                person=person,
                organisation=organisations[rank % organisation_count],
                function="Praticien hospitalier",
                start_on=date(2022, 1, 3),
                main=True,
            )
            for rank, person in enumerate(people)
        ],
        batch_size=1000,
    )
    attach(people, Person.professions.through, "profession_id", list(Profession.objects.all()))
    attach(people, Person.specialties.through, "specialty_id", list(Specialty.objects.all()))


def build_person(rank):
    """Build a deterministic, unsaved person. The last of each hundred duplicates the previous one."""
    is_duplicate = rank % DUPLICATE_INTERVAL == DUPLICATE_INTERVAL - 1
    index = rank - 1 if is_duplicate else rank
    first = index % len(FIRST_NAMES)
    rest = index // len(FIRST_NAMES)
    last = f"{LAST_NAMES[rest % len(LAST_NAMES)]}-{LAST_NAMES[rest // len(LAST_NAMES) % len(LAST_NAMES)]}"
    return Person(
        first_name=FIRST_NAMES[first],
        last_name=last.upper() if is_duplicate else last,
        rpps=None if is_duplicate or rank % 3 == 0 else make_rpps(rank),
        source="Personne inventée pour une mesure",
    )


def attach(people, through, column, values):
    through.objects.bulk_create(
        [
            through(person_id=person.pk, **{column: values[rank % len(values)].pk})
            for rank, person in enumerate(people)
        ],
        batch_size=1000,
    )
