"""Answers given to a convocation from a calendar."""

import pytest

from association.governance.meetings.services.answers import record_answer
from association.governance.meetings.services.link_replacement import replace_links
from association.governance.models import Answer, Proxy
from tests.association.governance.factories import create_assembly, create_deputy
from tests.calendar_client import get_forwards, send_reply, use_mailbox


@pytest.fixture
def members(db, settings):
    use_mailbox(settings)
    return list(create_assembly(colleges=["Cliniques"], per_college=2).participants.all())


def test_replies_are_recorded_until_the_link_is_replaced(members):
    member = members[0]
    send_reply(member.person.preferred_email, "ACCEPTED")
    send_reply(member.person.preferred_email, "DECLINED")
    replace_links(meeting=member.meeting, participant=member)
    send_reply(member.person.preferred_email, "ACCEPTED")
    answers = member.answers.order_by("pk").values_list("kind", "via")
    assert list(answers) == [("present", "agenda"), ("absent", "agenda")]
    assert "remplacé" in get_forwards().get().text


def test_reply_ends_no_proxy(members):
    giver, holder = members
    record_answer(participant=holder, kind="present", via="link")
    record_answer(participant=giver, kind="proxy", holder=holder, via="link")
    send_reply(giver.person.preferred_email, "DECLINED")
    send_reply(giver.person.preferred_email, "ACCEPTED")
    send_reply(holder.person.preferred_email, "DECLINED")
    assert Proxy.objects.get(ended_at=None).holder == holder
    assert Answer.objects.count() == 2
    assert get_forwards().count() == 2


def test_only_the_deputy_withdraws_the_deputy(members):
    member = members[0]
    deputy = create_deputy(member.organisation)
    record_answer(participant=member, kind="deputy", deputy=deputy, via="link")
    send_reply(member.person.preferred_email, "ACCEPTED")
    send_reply(deputy.preferred_email, "ACCEPTED")
    assert member.answers.get().kind == "deputy"
    send_reply(deputy.preferred_email, "DECLINED")
    assert member.answers.latest("pk").kind == "absent"
