"""A meeting leaves the calendars of those who are no longer expected."""

import pytest

from association.governance.meetings.services import withdrawn_invitations
from cms.core.dated import today
from cms.mail.models import Message
from tests.association.governance.meetings.scenes import (
    add_answer,
    add_deputy,
    create_person,
    emails,
    get_address,
    get_roles,
    get_times,
    invite,
    replace_holder,
    update,
)
from tests.calendar_client import CalendarClient
from tests.effects import record_effects


def withdraw(meeting):
    with record_effects() as effects:
        withdrawn_invitations.withdraw_invitations(meeting)
    return effects


def test_a_replaced_representative_gets_one_cancellation_without_the_place(assembly, albi, brive):
    invite(albi)
    invite(brive)
    replace_holder(albi)

    effects = withdraw(assembly)

    assert effects.emails == emails(invitation_withdrawn="Albi")
    assert not CalendarClient.from_outbox(get_address("Albi")).events
    assert b"Garonne" not in bytes(effects.messages[0].attachments.get().content)
    assert withdraw(assembly).emails == []


def test_a_mailbox_keeps_the_meeting_while_somebody_who_uses_it_is_expected(assembly, albi, brive):
    invite(albi)
    invite(brive)
    replace_holder(albi, create_person("Albi"))
    brive.person.emails.update(address=get_address("Nouvelle"))

    assert withdraw(assembly).emails == []


def test_a_departure_cancels_the_invitation_unless_the_person_died_or_was_erased(
    assembly, albi, brive, cahors
):
    for member in (albi, brive, cahors):
        invite(member)
    update(albi.person, departed_on=today(), departure_reason="left")
    update(brive.person, departed_on=today(), departure_reason="died")
    replace_holder(cahors)
    Message.objects.filter(address=get_address("Cahors")).update(recipient_id=None)

    assert withdraw(assembly).emails == emails(invitation_withdrawn="Albi")


@pytest.mark.parametrize("changes", [{"state": "open"}, get_times(-1)])
def test_a_meeting_that_is_open_or_past_stays_in_every_calendar(assembly, albi, changes):
    invite(albi)
    replace_holder(albi)

    assert withdraw(update(assembly, **changes)).emails == []


def test_an_expected_deputy_keeps_the_meeting_until_the_role_ends(assembly, albi):
    deputy = add_deputy(albi)
    add_answer(albi, "deputy", deputy=deputy)
    invite(albi, deputy)
    assert withdraw(assembly).emails == []

    get_roles(albi).filter(person=deputy).delete()

    assert withdraw(assembly).emails == emails(invitation_withdrawn="Second")
