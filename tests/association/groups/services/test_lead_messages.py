"""Tests of the messages of a lead to a group."""

from association.correspondence.services import Draft
from association.groups.mail_audiences import GROUP_MEMBERS, get_member_keys
from association.groups.services.lead_messages import get_sent_items, send_to_group
from cms.mail.models import Message
from tests import factories
from tests.association.correspondence.helpers import queue_pending_messages
from tests.association.groups.factories import create_role
from tests.effects import record_effects


def test_lead_finds_their_own_message_and_whom_it_did_not_reach(group, anne, marc):
    absent = create_role(group).person
    draft = Draft(
        GROUP_MEMBERS, list(get_member_keys(group)), "Relecture", "Merci.", copies=["copie@chu.invalid"]
    )
    with record_effects() as effects:
        message = send_to_group(group=group, draft=draft, user=anne.user)
    assert effects.actions == ["correspondence.send"]
    queue_pending_messages()
    Message.objects.filter(address__in=["marc@chu.invalid", "copie@chu.invalid"]).update(state="rejected")
    [item] = get_sent_items(group, anne.user)
    assert item.message == message
    assert set(item.unreached) == {"copie@chu.invalid", absent.formal_name, marc.formal_name}
    assert (
        get_sent_items(group, marc.user) == get_sent_items(factories.create_working_group(), anne.user) == []
    )
