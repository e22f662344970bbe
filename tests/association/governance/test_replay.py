"""Replaying past meetings under other rules, from their recorded data only."""

from datetime import timedelta

import pytest

from association.governance.bodies.services import statutes
from association.governance.bodies.services.replay import replay_meetings
from association.governance.meetings.services import attendance, opening_and_closing, proxies
from association.governance.models import Answer, CollegeVoteWeight, Meeting, Presence, RuleSet
from association.membership.models import College
from tests.association.governance.making import (
    assembly,
    closed,
    get_participant,
    mark_present,
    opened,
    reload_meeting,
)
from tests.association.governance.voting import by_hand, hands, sitting

pytestmark = pytest.mark.django_db


def held(meeting, *names, items=None):
    """Open the meeting with these members present, start its decision items, and return it closed."""
    meeting = opened(meeting)
    mark_present(meeting, *names)
    for item in meeting.items.filter(kind="decision")[:items]:
        opening_and_closing.start_agenda_item(item=item)
    return closed(meeting)


def create_draft_rules(meeting, *, quorum=None, **values):
    """Return the draft statutes with these changes. `quorum` is (numerator, denominator), ordinary regime."""
    draft = RuleSet.objects.filter(body=meeting.body, effective_on=None).first()
    draft = draft or statutes.draft_rules(body=meeting.body)
    if quorum:
        numerator, denominator = quorum
        draft.decision_rules.filter(regime="ordinary").update(
            quorum_numerator=numerator, quorum_denominator=denominator
        )
    for name, value in values.items():
        setattr(draft, name, value)
    return statutes.load_statutes(draft)


def verdict(meeting, **rules):
    (replayed,) = replay_meetings(meeting.body, create_draft_rules(meeting, **rules))
    (only_verdict,) = replayed.verdicts
    return only_verdict.tone, only_verdict.text.replace("\u00a0", " ")


def test_replay_loses_quorum_when_share_rises_from_quarter_to_third():
    """Two members out of eight are present."""
    meeting = held(assembly(), "Hôpitaux 1", "Libéraux 1")
    assert verdict(meeting) == (
        "same", "Quorum atteint, sans changement : 2 sur 8 membres ayant voix délibérative, il en faut 2."
    )  # fmt: skip
    assert verdict(meeting, quorum=(1, 3)) == (
        "lost", "Quorum atteint avec un quart, non atteint avec un tiers : 2 sur 8 membres ayant voix "
        "délibérative, il en faut 3."
    )  # fmt: skip


def test_replay_rejects_adopted_resolution_under_two_thirds_majority():
    meeting = sitting()
    by_hand(meeting, hands(5, 3))
    by_hand(meeting, hands(8), text="Le programme est adopté.")
    closed(reload_meeting(meeting))
    create_draft_rules(meeting)
    draft = RuleSet.objects.get(body=meeting.body, effective_on=None)
    draft.decision_rules.update(majority_numerator=2, majority_denominator=3, majority_strict=False)
    (replayed,) = replay_meetings(meeting.body, create_draft_rules(meeting))
    _, vote = replayed.verdicts
    assert (vote.tone, vote.text.replace("\u00a0", " ")) == (
        "lost",
        "« Le budget est adopté » : adoptée en séance, rejetée avec ces règles, avec 5 voix pour sur 8 (il "
        "en faut 6).",
    )


def test_replay_gains_quorum_under_a_lower_share():
    meeting = opened(assembly())
    mark_present(meeting, "Hôpitaux 1")
    opening_and_closing.close_without_quorum(meeting=meeting)
    tone, text = verdict(meeting, quorum=(1, 10))
    assert tone == "gained" and text.startswith(
        "Quorum non atteint avec un quart, atteint avec un dixième : 1 sur 8"
    )
    assert "sans minimum : 1 sur 8 membres ayant voix délibérative." in verdict(meeting, quorum=(0, 1))[1]


def test_replay_recounts_proxies_and_reports_unknowns():
    meeting = assembly()
    for name in ("Hôpitaux 2", "Hôpitaux 3"):
        proxies.give_proxy(
            giver=get_participant(meeting, name),
            holder=get_participant(meeting, "Hôpitaux 1"),
            via=Answer.Via.LINK,
        )
    meeting = held(meeting, "Hôpitaux 1")
    tone, text = verdict(meeting, proxy_cap=0)
    assert tone == "lost" and "Quorum atteint en séance, non atteint avec ces règles : 1 sur 8" in text
    assert verdict(meeting, proxy_cap=1)[0] == "same"
    text = verdict(meeting, quorum=(1, 2), proxy_cap=3)[1]
    assert "La simulation ne tient pas compte des autres pouvoirs qui auraient pu être donnés" in text


def test_replay_names_only_the_items_that_would_have_lacked_quorum():
    """A member leaves after the first item."""
    meeting = opened(assembly())
    mark_present(meeting, "Hôpitaux 1", "Hôpitaux 2", "Libéraux 1")
    first, second = meeting.items.filter(kind="decision")[:2]
    opening_and_closing.start_agenda_item(item=first)
    attendance.record_departure(participant=get_participant(meeting, "Libéraux 1"))
    opening_and_closing.start_agenda_item(item=second)
    Meeting.objects.filter(pk=meeting.pk).update(state="closed")
    tone, text = verdict(meeting, quorum=(1, 3))
    assert tone == "lost" and f"pour 1 point sur 2 (« {second.title} ») : 2 sur 8" in text


def test_replay_applies_other_vote_weights_and_remote_attendance_rules():
    meeting = held(assembly(), "Hôpitaux 1", "Libéraux 1")
    create_draft_rules(meeting)
    CollegeVoteWeight.objects.filter(college=College.objects.get(name="Libéraux")).update(vote_weight=0)
    assert "1 sur 4 membres ayant voix délibérative, il en faut 1" in verdict(meeting)[1]
    CollegeVoteWeight.objects.update(vote_weight=1)
    Presence.objects.filter(participant=get_participant(meeting, "Libéraux 1")).update(remote=True)
    assert verdict(meeting, remote_attendance=True)[0] == "same"
    assert verdict(meeting, remote_attendance=False)[0] == "lost"


def test_replay_reports_why_something_cannot_be_replayed():
    meeting = held(assembly(), "Hôpitaux 1", "Libéraux 1", items=1)
    Presence.objects.all().delete()
    assert verdict(meeting, quorum=(1, 3))[0] == "lost", "the totals of the stamp are enough for a share"
    tone, text = verdict(meeting, proxy_cap=1)
    assert tone == "unknown" and "seuls les totaux du constat sont conservés (2 sur 8)" in text
    meeting.quorum_records.all().delete()
    assert "aucun constat de quorum" in verdict(meeting)[1]


def test_replay_reports_missed_notice_under_longer_notice_period():
    meeting = held(assembly(), "Hôpitaux 1", "Libéraux 1")
    meeting = reload_meeting(meeting)
    Meeting.objects.update(convened_at=meeting.starts_at - timedelta(days=16))
    (replayed,) = replay_meetings(meeting.body, create_draft_rules(meeting, notice_days=21))
    assert replayed.notice.replace("\u00a0", " ") == "Convoquée trop tard : 16 jours avant, au lieu de 21."
    (replayed,) = replay_meetings(meeting.body, create_draft_rules(meeting, notice_days=16))
    assert replayed.notice == ""


@pytest.mark.slow
def test_replay_query_count_does_not_grow_with_members_or_meetings(django_assert_num_queries):
    meeting = held(assembly(per_college=2), "Hôpitaux 1")
    draft_rules = create_draft_rules(meeting, quorum=(1, 3))
    with django_assert_num_queries(10):
        replay_meetings(meeting.body, draft_rules)
    held(assembly(colleges=("Usagers", "3C"), per_college=6), "Usagers 1", "3C 1")
    with django_assert_num_queries(10):
        assert len(replay_meetings(meeting.body, draft_rules)) == 2
