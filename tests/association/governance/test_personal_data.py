"""Personal data held by governance: erasure and retention periods."""

from datetime import timedelta

import pytest
import time_machine
from django.utils import timezone

from association.governance.meetings.services import answers, convocation
from association.governance.models import Answer, Body, Mandate, Participant
from association.privacy.services.erasure import erase_person
from association.privacy.services.former_contacts import get_former_contacts
from cms.core.dated import today
from tests import factories
from tests.association.governance.factories import (
    create_assembly,
    create_bodies,
    create_deputy,
    create_draft_meeting,
    create_mandate,
    create_seat,
    get_participant,
)

pytestmark = pytest.mark.django_db


def test_erasure_vacates_seat_and_anonymises_past_mandates():
    board = create_bodies()[Body.Kind.BOARD]
    person = factories.create_person(last_name="Serres")
    board_seat = create_seat(board)
    past_mandate = create_mandate(board_seat, person, decision="AG du 3 mars, Mme Serres élue")
    next_year = today() + timedelta(days=365)
    create_mandate(create_seat(board, "Siège 2"), person, start_on=next_year)
    meeting = create_draft_meeting(board)
    convocation.convene(meeting=meeting)
    convocation.invite_guest(meeting=create_draft_meeting(board, title="Autre"), person=person)
    erase_person(person=person)
    assert not board.seats.filled().exists()
    past_mandate.refresh_from_db()
    assert (past_mandate.end_on, Mandate.objects.count()) == (today(), 1)
    assert str(past_mandate.person).startswith("Personne effacée")
    assert not Participant.objects.filter(is_guest=True).exists()
    assert meeting.participants.get().person is None


def test_deputy_referenced_only_by_an_answer_can_be_erased():
    meeting = create_assembly()
    member = get_participant(meeting, "Hôpitaux 1")
    deputy = create_deputy(member.organisation)
    answers.record_answer(participant=member, kind="deputy", deputy=deputy, via=Answer.Via.LINK)
    member.organisation.representatives.filter(person=deputy).delete()
    erase_person(person=deputy)
    assert str(Answer.objects.get().deputy).startswith("Personne effacée")


def test_seat_holder_or_recently_convened_person_is_not_former_contact():
    seat_holder, guest, unrelated = (factories.create_person() for _ in range(3))
    create_mandate(create_seat(create_bodies()[Body.Kind.BOARD]), seat_holder)
    meeting = create_assembly(convened=False)
    convocation.invite_guest(meeting=meeting, person=guest)
    member = line_without_anybody(meeting)
    later = timezone.now() + timedelta(days=3 * 365 + 10)
    with time_machine.travel(later, tick=False):
        former_contacts = set(get_former_contacts(timezone.now() - timedelta(days=3 * 365)))
    assert unrelated in former_contacts and member.person is None
    assert not former_contacts & {seat_holder, guest}


def line_without_anybody(meeting):
    """Add a participant with no person. Its NULL person must not exclude everybody from former contacts."""
    return meeting.participants.create(organisation=factories.OrganisationFactory())
