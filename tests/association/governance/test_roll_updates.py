"""A convened member is notified when they lose their vote."""

from django.utils import timezone

from association.governance.meetings.services import answers
from association.membership.services import memberships
from cms.mail.models import Message
from tests.association.governance.making import assembly, get_participant, opened


def test_suspension_at_opening_notifies_member_and_its_proxy_givers(db):
    meeting = assembly(per_college=2)
    holder, giver = get_participant(meeting, "Hôpitaux 1"), get_participant(meeting, "Hôpitaux 2")
    answers.record_answer(participant=giver, kind="proxy", holder=holder, via="link")
    memberships.suspend(membership=holder.organisation.memberships.get(), on=timezone.localdate(), reason="?")
    opened(meeting)
    sent = Message.objects.filter(subject__startswith="Le droit de vote a changé")
    texts = {message.recipient_id: " ".join(message.text.split()) for message in sent}
    assert texts.keys() == {holder.person_id, giver.person_id}
    assert "Hôpitaux 1 n’y vote plus" in texts[holder.person_id]
    assert "ne compte donc pas" in texts[giver.person_id]


def test_giver_is_notified_when_proxy_holder_changes_college(db):
    meeting = assembly(per_college=2)
    holder, giver = get_participant(meeting, "Hôpitaux 1"), get_participant(meeting, "Hôpitaux 2")
    answers.record_answer(participant=giver, kind="proxy", holder=holder, via="link")
    meeting.participants.filter(pk=holder.pk).update(college=get_participant(meeting, "Libéraux 1").college)
    opened(meeting)
    texts = Message.objects.filter(recipient_id=giver.person_id).values_list("text", flat=True)
    assert any("peut ne plus compter" in " ".join(text.split()) for text in texts)
