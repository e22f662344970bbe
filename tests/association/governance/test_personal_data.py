"""The personal data of mandates, convocations and answers: export, erasure and retention."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.governance import personal_data
from association.governance.models import Mandate, OfficerDetails, Participant
from association.privacy.services.erasure import erase_person
from association.privacy.services.former_contacts import get_former_contacts
from cms.core.dated import today
from cms.privacy.retention import get_retention_rules
from cms.privacy.subjects import Subject
from tests import factories
from tests.association.governance import row_factories
from tests.association.row_factories import build_period, days_from_today, noon_in_days
from tests.clock import advance_clock

pytestmark = pytest.mark.django_db


def find_expired(code, cutoff):
    [rule] = [rule for rule in get_retention_rules() if rule.code == code]
    return set(rule.find_expired(cutoff))


def test_erasure_frees_the_seats_of_a_person_and_keeps_their_mandates_and_answers_without_a_name():
    person = factories.create_person(first_name="Alix", last_name="Serres")
    past = row_factories.create_mandate(person, **build_period(end=-10), decision="Alix Serres élue")
    running = row_factories.create_mandate(person)
    row_factories.create_mandate(person, **build_period(start=0))
    answer = row_factories.create_participant().answers.create(kind="deputy", deputy=person)
    erase_person(person=person)
    rows = Mandate.objects.order_by("pk").values_list("pk", "end_on", "decision")
    assert list(rows) == [(past.pk, days_from_today(-10), "[effacé] élue"), (running.pk, today(), "")]
    answer.refresh_from_db()
    assert answer.deputy.is_erased


def test_erased_person_leaves_the_meetings_to_come_but_not_those_that_were_held():
    person = factories.create_person()
    row_factories.create_guest(person)
    upcoming = row_factories.create_participant(person=person)
    held = row_factories.create_guest(person, row_factories.create_meeting(state="closed"))
    personal_data.remove_from_upcoming_meetings(Participant.objects.all(), Subject(person_id=person.pk))
    assert dict(Participant.objects.values_list("pk", "person")) == {upcoming.pk: None, held.pk: person.pk}


def test_answers_of_a_person_are_those_for_them_by_them_or_that_announce_them():
    person = factories.create_person()
    account = factories.UserFactory()
    other = row_factories.create_participant(person=factories.create_person())
    closed = row_factories.create_meeting(state="closed", closed_at=timezone.now())
    own = {
        row_factories.create_participant(closed, person=person).answers.create(kind="present"),
        other.answers.create(kind="deputy", deputy=person),
        other.answers.create(kind="absent", via="space", answered_by=account),
        other.answers.create(kind="delegate", delegate_name="Alix Serres"),
    }
    perhaps_a_successors = row_factories.create_participant(person=person).answers.create(kind="present")
    other.answers.create(kind="absent", via="staff", answered_by=account)
    row_factories.create_participant(closed).answers.create(kind="absent", via="space")
    identity = {"person_id": person.pk, "user_id": account.pk, "names": (("Alix", "Serres"),)}
    assert set(personal_data.get_subject_answers(Subject(**identity, is_self_service=True))) == own
    assert set(personal_data.get_subject_answers(Subject(**identity))) == own | {perhaps_a_successors}
    assert not personal_data.get_subject_answers(Subject()).exists()


def test_export_says_for_which_organisation_or_seat_a_person_was_convened():
    seat = row_factories.create_seat()
    hospital = factories.OrganisationFactory()
    participants = [Participant(organisation=hospital, seat=seat), Participant(seat=seat), Participant()]
    assert list(map(personal_data.get_represented_name, participants)) == [str(hospital), str(seat), ""]


def test_answers_and_officers_details_expire_after_the_meeting_and_the_last_mandate():
    old, _ = (
        row_factories.create_participant(row_factories.create_meeting(in_days=days)).answers.create(
            kind="absent"
        )
        for days in (-11, -9)
    )
    former, _ = (
        OfficerDetails.objects.create(person=row_factories.create_mandate(**build_period(end=days)).person)
        for days in (-10, -9)
    )
    assert find_expired("governance.answers", noon_in_days(-10)) == {old}
    assert find_expired("governance.officer_details", noon_in_days(-10)) == {former}


def test_seat_holder_or_recently_convened_person_is_not_a_former_contact():
    holder, guest, unrelated = (factories.create_person() for _ in range(3))
    row_factories.create_mandate(holder)
    meeting = row_factories.create_meeting(in_days=30)
    row_factories.create_guest(guest, meeting)
    row_factories.create_participant(meeting)  # A row without a person must not exclude everybody.
    advance_clock(timedelta(days=10))
    assert set(get_former_contacts(timezone.now())) == {unrelated}
