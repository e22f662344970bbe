"""Answers given to a convocation from a calendar."""

import pytest

from association.governance.meetings.services.link_replacement import replace_links
from tests.association.governance.meetings.scenes import (
    add_answer,
    add_deputy,
    add_proxy,
    get_address,
    invite,
    reload,
)
from tests.calendar_client import get_forwards, send_reply, use_mailbox


@pytest.fixture(autouse=True)
def _replies_are_read(settings):
    use_mailbox(settings)


def reply(name, status):
    send_reply(get_address(name), status)


def test_replies_are_recorded_until_the_link_is_replaced(assembly, albi):
    invite(albi)

    reply("Albi", "ACCEPTED")
    reply("Albi", "DECLINED")
    replace_links(meeting=assembly, participant=albi)
    reply("Albi", "ACCEPTED")

    answers = albi.answers.order_by("pk").values_list("kind", "via")
    assert list(answers) == [("present", "agenda"), ("absent", "agenda")]
    assert "remplacé" in get_forwards().get().text


def test_a_reply_ends_no_proxy(albi, brive):
    proxy = add_proxy(albi, brive)
    for member, kind in ((albi, "proxy"), (brive, "present")):
        invite(member)
        add_answer(member, kind)

    reply("Albi", "DECLINED")
    reply("Albi", "ACCEPTED")
    reply("Brive", "DECLINED")

    assert reload(proxy).ended_at is None
    assert (albi.answers.count(), brive.answers.count(), get_forwards().count()) == (1, 1, 2)


def test_only_the_deputy_withdraws_the_deputy(albi):
    deputy = add_deputy(albi)
    add_answer(albi, "deputy", deputy=deputy)
    invite(albi)
    invite(albi, deputy)

    reply("Albi", "ACCEPTED")
    reply("Second", "ACCEPTED")
    assert albi.answers.get().kind == "deputy"

    reply("Second", "DECLINED")
    assert albi.answers.latest("pk").kind == "absent"
