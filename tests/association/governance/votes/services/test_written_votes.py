"""Voting in writing, ahead of a meeting or in a written consultation."""

from datetime import timedelta

import pytest

from association.governance.meetings.services import answers
from association.governance.meetings.services.link_replacement import replace_links
from association.governance.models import Answer, WrittenVote
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import written_votes
from cms.core import audit
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import create_text, read_refusal, reload, update
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture


@shared_fixture
def text(meeting, members):
    """A text of a convened assembly whose statutes allow voting by correspondence."""
    scenes.set_rules(advance_voting=True)
    update(meeting, state="convened", opened_at=None)
    return create_text(meeting)


def vote(member, text, choice, via="link", **options):
    arguments = {"participant": member, "choices": {text: [choice]}, "via": via}
    return read_refusal(written_votes.cast_written_votes, **arguments | options)


def test_texts_to_vote_exclude_elections_and_what_is_confidential_or_decided(meeting, text):
    create_text(meeting, state="withdrawn")
    create_text(meeting, kind="election")
    create_text(scenes.create_meeting(meeting.body))
    meeting.items.create(title="Salaires", kind="decision", audience="confidential").resolutions.create()
    assert list(written_votes.get_texts_to_vote(meeting)) == [text]


@pytest.mark.parametrize(("via", "origin"), [("link", "lien personnel"), ("staff", "par le secrétariat")])
def test_vote_and_each_change_are_logged_and_get_a_receipt_without_the_choice(members, text, via, origin):
    adam = members[0]
    voter = adam.person if via == "link" else None
    with record_effects() as effects:
        for choice in (FOR, FOR, AGAINST):
            assert vote(adam, text, choice, via, by=voter) == ""
    row = WrittenVote.objects.get()
    assert (row.participant, row.choice, row.text) == (adam, [AGAINST], text.text)
    assert (row.voter, row.by_staff) == (voter, via == "staff")
    assert not Answer.objects.exists()
    assert effects.actions == ["governance.vote_in_writing"] * 2
    assert effects.emails == [("governance.acted_for_you", "adam@membres.invalid")] * 2
    first, second = effects.messages
    assert ("enregistré" in first.subject, "modifié" in second.subject) == (True, True)
    body = " ".join(second.text.split())
    assert origin in body
    assert text.text in body
    assert "contre" not in body.lower()


def test_member_takes_over_the_vote_that_staff_entered_and_staff_cannot_take_it_back(meeting, members, text):
    adam = members[0]
    adam.person.emails.all().delete()
    update(meeting, is_consultation=True)
    assert vote(adam, text, FOR, "staff") == ""
    assert vote(adam, text, FOR) == ""
    assert "lui seul" in vote(adam, text, AGAINST, "staff")
    assert list(adam.answers.values_list("kind", "via")) == [("voted", "staff"), ("voted", "link")]


def test_vote_needs_a_voting_member_and_the_texts_as_they_are_now(meeting, members, text):
    assert "pas voix délibérative" in vote(update(members[1], vote_weight=0), text, FOR)
    meeting.current_item.resolutions.update(text="Le budget est revu.")
    assert "relisez-les" in vote(members[0], text, FOR)
    update(text, state="withdrawn")
    assert "relisez-les" in vote(members[0], text, FOR, choices={})


def test_voting_in_writing_needs_the_statutes_and_ends_with_the_opening_or_the_day(meeting, members, text):
    scenes.set_rules(advance_voting=False)
    assert "est clos" in vote(members[0], text, FOR)
    scenes.set_rules(advance_voting=True)
    update(meeting, state="open")
    assert "est clos" in vote(members[0], text, FOR)
    update(meeting, state="convened")
    advance_clock(timedelta(days=2))
    assert "est clos" in vote(members[0], text, FOR)


def test_changes_of_vote_are_limited_for_each_member_and_door_but_not_for_staff(members, text, monkeypatch):
    monkeypatch.setattr(answers, "MAX_ANSWERS", 1)
    adam, blanc, *_ = members
    for member in (adam, blanc):
        member.person.emails.all().delete()
    for member, choice, via in ((adam, FOR, "staff"), (adam, AGAINST, "staff"), (blanc, FOR, "link")):
        assert vote(member, text, choice, via) == ""
    assert vote(adam, text, FOR) == ""
    assert "trop souvent" in vote(adam, text, AGAINST)
    assert vote(adam, text, AGAINST, "space") == ""


def test_limit_counts_only_the_votes_since_the_link_was_replaced(meeting, members, text, monkeypatch):
    monkeypatch.setattr(answers, "MAX_ANSWERS", 1)
    adam = members[0]
    assert vote(adam, text, FOR) == ""
    advance_clock(timedelta(minutes=1))
    replace_links(meeting=reload(meeting), participant=adam)
    audit.record(meeting, "governance.answer", data={"participant": adam.pk, "via": "link"})
    assert vote(adam, text, AGAINST) == ""
