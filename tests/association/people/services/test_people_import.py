"""What the rows of an import write, and what its undo takes back."""

from datetime import date

from association.people.models import Affiliation, Person, PersonEmail, Profession
from association.people.services.people_import import (
    PersonPlan,
    snapshot_related_records,
    update_people,
    write_people,
)
from association.people.services.people_import_undo import undo_people_import
from cms.mail.services import queue_raw_email
from tests.association.people.services.helpers import (
    ADDRESS_CHANGED,
    NOTICE,
    add_address,
    get_addresses,
    reload,
)
from tests.effects import record_effects
from tests.factories import OrganisationFactory, create_affiliation, create_person

FIRST = "un@chu.invalid"
SECOND = "deux@chu.invalid"
PHONE = "05 61 00 00 00"


def plan_post(organisation, function, end_on=None):
    dates = {"start_on": "2020-09-01", "end_on": end_on}
    return {"organisation": organisation.pk, "function": function, "service": "", "practice_mode": ""} | dates


def plan_person(last_name, **values):
    return PersonPlan(fields={"last_name": ["", last_name]}, **values)


def undo(results):
    return undo_people_import([(result.person.pk, result.made, result.before) for result in results])


def test_rows_about_one_new_person_complete_each_other_even_in_a_later_batch():
    hospital = OrganisationFactory()
    doctor, nurse = Profession.objects.all()[:2]
    first_rows = [
        plan_person(
            "Durand", identity="eva", emails=[FIRST], post=plan_post(hospital, "Interne", "2021-01-01")
        ),
        PersonPlan(identity="eva", emails=[FIRST, SECOND], post=plan_post(hospital, "Chef")),
        PersonPlan(
            identity="eva", lists={"professions": [[], [doctor.pk]]}, post=plan_post(hospital, "Expert")
        ),
        plan_person("Petit"),
        plan_person("Roy"),
    ]
    later_row = PersonPlan(
        identity="eva", fields={"phone": ["", PHONE]}, lists={"professions": [[], [nurse.pk]]}
    )
    known = {}

    with record_effects() as effects:
        results = write_people(first_rows, known) + write_people([later_row], known)

    eva = Person.objects.get(last_name="Durand")
    assert (Person.objects.count(), eva.phone, set(eva.professions.all())) == (3, PHONE, {doctor, nurse})
    assert get_addresses(eva) == {FIRST: True, SECOND: False}
    assert dict(eva.affiliations.values_list("function", "main")) == {
        "Interne": False,
        "Chef": True,
        "Expert": False,
    }
    assert (effects.actions, effects.emails) == ([], [])

    assert [row.is_deleted for row in undo(results)] == [True, False, False, True, True, False]
    assert not Person.objects.exists()


def test_known_person_is_completed_then_restored_and_a_colleague_is_untouched(anne):
    doctor, nurse = Profession.objects.all()[:2]
    colleague = create_affiliation(create_person(email=FIRST)).person
    for person in (anne, colleague):
        person.professions.add(doctor)
    post = create_affiliation(anne, function="Interne")
    changes = {
        "start_on": ["2022-01-03", "2021-01-01"],
        "end_on": [None, "2025-01-01"],
        "service": ["", "ORL"],
    }
    plan = PersonPlan(
        person=anne.pk,
        fields={"phone": ["", PHONE]},
        lists={"professions": [[doctor.pk], [nurse.pk]]},
        emails=[FIRST],
        post={"key": post.pk, "changes": changes},
    )
    unchanged_post = PersonPlan(person=colleague.pk, post={"key": colleague.affiliations.get().pk})
    before = snapshot_related_records([anne.pk, colleague.pk])

    with record_effects() as effects:
        results = write_people([plan, unchanged_post], {})

    assert (reload(anne).phone, anne.professions.get()) == (PHONE, nurse)
    assert get_addresses(anne) == {"anne@chu.invalid": True, FIRST: False}
    assert list(anne.affiliations.values_list("start_on", "end_on", "service")) == [
        (date(2021, 1, 1), date(2025, 1, 1), "ORL")
    ]
    assert effects.emails == [(NOTICE, FIRST)]
    assert snapshot_related_records([colleague.pk]) == {colleague.pk: before[colleague.pk]}

    with record_effects() as effects:
        undo(results)

    assert snapshot_related_records([anne.pk, colleague.pk]) == before
    assert (reload(anne).phone, reload(anne).updated_at, effects.emails) == ("", anne.updated_at, [])
    assert (before[anne.pk]["user"], before[colleague.pk]["user"]) == (anne.user_id, None)


def test_imported_post_becomes_main_unless_the_person_has_a_lasting_main_one():
    hospital = OrganisationFactory()
    posts = [{"main": True}, {"main": True, "end_on": date(2023, 1, 1)}, {"main": False}]
    people = [create_affiliation(organisation=hospital, **post).person for post in posts]

    write_people([PersonPlan(person=person.pk, post=plan_post(hospital, "Chef")) for person in people], {})

    imported = Affiliation.objects.filter(function="Chef")
    assert [imported.get(person=person).main for person in people] == [False, True, True]


def test_address_that_loses_its_place_is_told_by_the_import_and_by_its_undo():
    person = create_person()
    add_address(person, FIRST, PersonEmail.FROM_TRAINING)

    with record_effects() as effects:
        results = write_people([PersonPlan(person=person.pk, emails=[SECOND])], {})
    assert effects.emails == [(ADDRESS_CHANGED, FIRST)]

    with record_effects() as effects:
        undo(results)
    assert effects.emails == [(ADDRESS_CHANGED, SECOND)]


def test_undo_tells_only_an_imported_address_that_was_written_to():
    written, silent = create_person(), create_person()
    plans = [
        PersonPlan(person=written.pk, emails=[FIRST]),
        PersonPlan(person=silent.pk, emails=[SECOND]),
        plan_person("Nouvelle", emails=["trois@chu.invalid"]),
    ]
    results = write_people(plans, {})
    for address in (FIRST, "trois@chu.invalid"):
        queue_raw_email(kind="outbox.other", to=address, subject="Bonjour", text="…")

    with record_effects() as effects:
        undo(results)

    assert effects.emails == [(ADDRESS_CHANGED, FIRST)]


def test_updated_people_are_found_under_their_new_name(anne):
    anne.last_name = "Roy"

    update_people([anne])

    assert list(Person.objects.matching("roy")) == [anne]
