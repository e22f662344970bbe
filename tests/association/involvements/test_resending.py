"""Tests of what a person is sent again, after a change of address or at the request of staff."""

from datetime import timedelta

import pytest

from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.involvements.events import EventKind
from association.involvements.resending import find_resend, send_again
from association.involvements.story import Story
from association.life_events.plans import plan_event
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.association.governance.convocation_helpers import get_emailed_link
from tests.association.governance.factories import create_assembly, create_deputy
from tests.association.groups.helpers import create_convened_meeting
from tests.association.life_events.helpers import build_event, enter_event
from tests.association.people.services.helpers import ADDRESS_CHANGED, create_staff
from tests.effects import record_effects

pytestmark = pytest.mark.django_db

NEW = "nouvelle@clinique.invalid"


def change_address(person, former, **options):
    with record_effects() as effects:
        enter_event(EventKind.EMAIL, person, details={"former": former, "address": NEW}, **options)
    return effects.emails


def load_convocation(address):
    return ConvocationLink.load(get_emailed_link(address).split("/")[2])


def test_representative_is_convened_again_and_not_a_deputy_who_was_not():
    participant = create_assembly(colleges=["Hôpitaux"], per_college=1).participants.get()
    person = participant.person
    former = person.preferred_email
    deputy = create_deputy(participant.organisation)
    deputy = getattr(deputy, "person", deputy)
    assert "sent_convocation" not in [
        held.involvement.code for held in Story(deputy, create_staff()).get_holdings()
    ]
    token = get_emailed_link(former).split("/")[2]
    assert change_address(person, former) == [("governance.convocation", NEW), (ADDRESS_CHANGED, former)]
    assert ConvocationLink.load(token) is None
    assert load_convocation(NEW)


@pytest.mark.parametrize(("keeps_former", "choice"), [(True, None), (False, "resend_skip")])
def test_nothing_is_sent_again_if_no_link_is_lost_or_staff_say_so(keeps_former, choice):
    person = create_convened_meeting("Aubry").invitees.get(person__last_name="Aubry").person
    former = "" if keeps_former else person.preferred_email
    emails = change_address(person, former, choose={"sent_group_invitation": choice})
    assert ("groups.convocation", NEW) not in emails


@pytest.mark.parametrize(("days", "is_offered"), [(5, True), (20, False)])
def test_planned_address_gets_only_the_invitations_to_later_meetings(days, is_offered):
    person = create_convened_meeting("Aubry", days=10).invitees.get(person__last_name="Aubry").person
    details = {"former": person.preferred_email, "address": NEW}
    event = build_event(EventKind.EMAIL, person, on=today() + timedelta(days=days), details=details)
    codes = [item.involvement_code for item in plan_event(event, None)]
    assert ("sent_group_invitation" in codes) == is_offered


def test_row_is_sent_again_each_time_by_those_who_manage_it():
    invitee = create_convened_meeting("Aubry").invitees.get(person__last_name="Aubry")
    person = invitee.person
    story = Story(person, create_staff())
    holding = next(held for held in story.get_holdings() if held.involvement.code == "sent_group_invitation")
    assert [action.label for action in holding.sentences[0].actions] == ["Renvoyer"]
    resend = find_resend(holding.involvement)
    assert not resend.is_allowed(create_staff(Role.TRAINING_MANAGER))
    for _ in range(2):
        with record_effects() as effects:
            send_again(resend=resend, row=invitee, person=person, user=story.reading.user)
        assert effects.emails == [("groups.convocation", person.preferred_email)]
        assert effects.actions == ["people.resend"]
