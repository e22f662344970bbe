"""Who may hold a seat and when, and what closing a seat does to its mandates."""

import pytest

from association.governance.bodies.services.mandates import (
    mandates,
    update_coming_rolls,
    validate_seat_dates,
    validate_seat_holder,
)
from association.people.models import Person, PersonEmail, Specialty
from cms.core.dated import today
from tests import factories
from tests.association.governance import row_factories
from tests.association.governance.factories import create_college
from tests.association.governance.votes.scenes import (
    create_named_person,
    create_seat,
    get_college,
    hold,
    read_refusal,
    reload,
    update,
)
from tests.association.row_factories import (
    build_period,
    create_member,
    create_membership,
    create_representative,
    days_from_today,
)
from tests.effects import record_effects


def designate(seat, person=None, **values):
    values = {"kind": "holder", "start_on": today()} | values
    return read_refusal(mandates.designate, seat=seat, person=person or factories.create_person(), **values)


def test_seat_has_one_holder_and_one_deputy_who_are_different_people(board):
    seat = create_seat("Siège 1")
    holder = hold(seat, factories.create_person())
    assert "déjà un titulaire" in designate(seat)
    assert "déjà titulaire ou suppléante" in designate(seat, holder.person, kind="deputy", replace=True)
    assert designate(seat, kind="deputy") == ""
    with record_effects() as effects:
        assert designate(seat, replace=True) == ""
    assert (reload(holder).end_on, reload(holder).end_reason) == (today(), "replaced")
    assert seat.mandates.active().count() == 2
    assert (effects.actions, effects.emails) == (["governance.end_mandate", "governance.seat_somebody"], [])


def test_mandate_ends_with_its_reason_and_those_concerned_hear_of_its_restoration(board):
    seat = create_seat("Siège 1")
    holder = hold(seat, factories.create_person())
    hold(seat, create_named_person("Blanc"), kind="deputy")
    with record_effects() as effects:
        mandates.end(row=holder, on=today(), reason="resignation")
    assert (reload(holder).end_on, reload(holder).end_reason) == (today(), "resignation")
    assert effects.entries[0].values["reason"] == ["", "Démission"]
    with record_effects() as effects:
        mandates.restore(row=holder)
    assert effects.emails == [("governance.seat_changed", "blanc@membres.invalid")]


def test_closing_a_seat_ends_its_running_mandates(board):
    def close(days):
        return read_refusal(mandates.close_seat, seat=seat, on=days_from_today(days))

    seat = create_seat("Siège 1", start_on=days_from_today(-90))
    past = hold(seat, factories.create_person(), **build_period(-90, -10))
    running = hold(seat, factories.create_person(), **build_period(-10))
    assert "doit être postérieure" in close(-90)
    assert "Un mandat commence" in close(-10)
    with record_effects() as effects:
        assert close(0) == ""
    assert (reload(seat).end_on, reload(running).end_on, reload(running).end_reason) == (
        today(),
        today(),
        "seat",
    )
    assert reload(past).end_reason == ""
    assert (effects.actions, effects.emails) == (["governance.end_mandate", "governance.close_seat"], [])
    assert "supprimé depuis" in close(0)


@pytest.mark.parametrize(
    ("seat_end", "start", "end", "message"),
    [
        (None, 0, None, ""),
        (None, -1, None, "ne peut pas commencer avant"),
        (30, 0, 30, ""),
        (30, 0, 31, "compris dans cette période"),
        (30, 0, None, "compris dans cette période"),
    ],
)
def test_mandate_lies_within_the_life_of_its_seat(board, seat_end, start, end, message):
    seat = create_seat("Siège 1", **build_period(0, seat_end))
    refusal = read_refusal(validate_seat_dates, seat, days_from_today(start), days_from_today(end))
    assert message in refusal
    assert bool(refusal) == bool(message)


def test_renewal_does_not_precede_the_start_of_a_term_without_an_end(board):
    year = today().year
    assert "année du renouvellement" in designate(create_seat("A"), renewal_year=year - 1)
    assert designate(create_seat("B"), renewal_year=year) == ""
    assert designate(create_seat("C"), renewal_year=year - 1, end_on=days_from_today(1)) == ""


def test_seat_of_a_college_is_held_for_a_member_of_that_college(board):
    seat = create_seat("Siège 1", college=get_college())
    assert "indiquez l’organisation" in designate(seat)
    assert "appartient au collège" in designate(seat, organisation=create_member(create_college("Libéraux")))
    assert "membre" in designate(seat, organisation=factories.OrganisationFactory())
    assert designate(seat, organisation=create_member(get_college())) == ""


def test_running_mandate_may_be_older_than_the_membership_on_file(board):
    seat = create_seat("Siège 1", college=get_college())
    recent = create_member(get_college())
    former = create_membership(college=get_college(), end=-10).organisation
    assert designate(seat, organisation=recent, **build_period(-200, -100)) != ""
    assert designate(seat, organisation=recent, **build_period(-200)) == ""
    assert designate(seat, organisation=former, kind="deputy", **build_period(-50)) == ""


def test_correction_checks_only_the_organisation_or_the_person_that_it_changes(board):
    seat = create_seat("Siège 1", college=get_college(), for_general_practitioner=True)
    row = hold(seat, factories.create_person())
    with record_effects() as effects:
        mandates.correct(row=row, decision="AG")
    assert (reload(row).decision, effects.actions) == ("AG", ["governance.correct_mandate"])
    assert read_refusal(mandates.correct, row=row, organisation=factories.OrganisationFactory()) != ""
    assert "généraliste" in read_refusal(mandates.correct, row=row, person=factories.create_person())


def test_seat_for_a_general_practitioner_needs_that_specialty(board):
    seat = create_seat("Siège 1", for_general_practitioner=True)
    person = factories.create_person()
    person.specialties.add(Specialty.objects.get(code="SM01"))
    assert "généraliste" in designate(seat, person)
    person.specialties.add(Specialty.objects.get(code="SM26"))
    assert designate(seat, person) == ""


def test_erased_person_gets_no_seat_and_an_unverified_one_only_for_the_member_they_represent(board):
    seat = create_seat("Siège 1")
    erased = update(factories.create_person(), source=Person.ERASED)
    assert "a été effacée" in read_refusal(validate_seat_holder, seat, erased, None)
    person = factories.create_person(source=PersonEmail.FROM_TRAINING, to_confirm=Person.ToConfirm.IDENTITY)
    own = create_representative(person)
    other = create_representative(factories.create_person())
    assert "confirmer son identité" in read_refusal(validate_seat_holder, seat, person, other)
    assert read_refusal(validate_seat_holder, seat, person, own) == ""


@pytest.mark.django_db
def test_only_the_rolls_of_meetings_that_have_not_opened_follow_the_organisation_of_a_mandate():
    former, new = factories.OrganisationFactory.create_batch(2)
    mandate = row_factories.create_mandate(organisation=new)
    entries = [
        row_factories.create_participant(
            row_factories.create_meeting(mandate.seat.body, state=state),
            seat=mandate.seat,
            organisation=former,
        )
        for state in ("draft", "convened", "closed")
    ]

    with record_effects() as effects:
        update_coming_rolls(mandate.person)

    assert [reload(entry).organisation for entry in entries] == [new, new, former]
    assert (effects.actions, effects.emails) == ([], [])
