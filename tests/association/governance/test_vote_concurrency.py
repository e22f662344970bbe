"""Concurrency tests on PostgreSQL: no vote is lost or counted twice while casting, counting and sealing."""

import threading
from functools import partial
from unittest import mock

import pytest
from django.test import TransactionTestCase

from association.governance.meetings.services import minutes
from association.governance.models import Ballot, Meeting, RegisterEntry, SecretVote
from association.governance.register import services
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import ballots, counting, voting
from cms.core.dated import today
from cms.core.models import AuditEntry
from tests.association.governance.factories import (
    create_bodies,
    create_draft_meeting,
    move_start_to_now,
    reload_meeting,
)
from tests.association.governance.vote_helpers import (
    build_hand_count,
    cast_member_vote,
    create_resolution,
)
from tests.association.governance.votes import scenes
from tests.concurrency import run_concurrently, run_race, without_locks

#: Seconds that a thread waits for the other at the barrier. Without locks the other arrives, so the wait can
#: be long. With locks it cannot arrive, so the wait is short.
LONG = 20
SHORT = 0.3
#: The barrier just before a vote is written, once everything has been read and validated.
ABOUT_TO_VOTE = (voting, "_check_presence")
#: The barrier after the elector is marked as having voted, before the secret vote is stored.
ABOUT_TO_KEEP = (SecretVote.objects, "bulk_create")
#: The barrier after phone voting is closed, before that is committed.
ABOUT_TO_CLOSE = (ballots, "log_meeting_action")


def interrupt(first, second, *, before, patience):
    """Start the second action when the first reaches a barrier, where it waits for it for some seconds."""
    reached = threading.Event()
    finished = threading.Event()
    original = getattr(*before)

    def pause(*args, **kwargs):
        reached.set()
        finished.wait(patience)
        return original(*args, **kwargs)

    def run_second():
        assert reached.wait(LONG)
        try:
            second()
        finally:
            finished.set()

    with mock.patch.object(*before, pause):
        return run_concurrently(first, run_second)


def by_phone(meeting, **options):
    return ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True, **options)


@pytest.mark.postgresql
class ConcurrentVotingTests(TransactionTestCase):
    def test_concurrent_votes_of_one_member_count_once(self):
        meeting = scenes.create_assembly()
        ballot = by_phone(meeting, secret=True)

        def twice(name, patience):
            actions = [partial(cast_member_vote, ballot, meeting, name, choice) for choice in (FOR, AGAINST)]
            return run_race(*actions, before=[ABOUT_TO_VOTE], patience=patience)

        with without_locks():
            assert twice("Clinique Adam", LONG) == ["done", "done"]
        assert ballot.secret_votes.count() == 2, "one member, two votes"
        assert twice("Clinique Blanc", SHORT) == ["done", "refused"]
        assert ballot.secret_votes.count() == 3

    def test_vote_concurrent_with_closing_is_counted_or_refused(self):
        meeting = scenes.create_assembly()

        def close(ballot):
            ballots.close_phone_voting(ballot=ballot)
            counting.close_without_manual_count(ballot=ballot)

        def race(before, patience=SHORT, secret=True):
            """Race a third vote against the closing, and return the outcomes and the votes counted."""
            ballot = by_phone(meeting, secret=secret)
            for name in ("Clinique Adam", "Clinique Blanc"):
                cast_member_vote(ballot, meeting, name, FOR)
            actions = [
                partial(cast_member_vote, ballot, meeting, "Clinique Castan", FOR),
                partial(close, ballot),
            ]
            if before == ABOUT_TO_CLOSE:
                actions.reverse()
            outcomes = interrupt(*actions, before=before, patience=patience)
            ballot.refresh_from_db()
            return outcomes, counted(ballot)

        with without_locks():
            assert race(ABOUT_TO_KEEP, LONG) == (["done", "done"], 2), "accepted, and lost"
        assert race(ABOUT_TO_KEEP) == (["done", "done"], 3)
        assert race(ABOUT_TO_VOTE, secret=False) == (["done", "done"], 3)
        assert race(ABOUT_TO_CLOSE) == (["done", "refused"], 2)

    def test_concurrent_counts_close_ballot_once(self):
        meeting = scenes.create_assembly()
        ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True)
        enter = partial(counting.enter_count, ballot=ballot, tallies=[build_hand_count(2, 1)], user=None)
        outcomes = run_race(enter, enter, before=[(counting, "log_meeting_action")], patience=SHORT)
        assert outcomes.count("done") == 1
        assert AuditEntry.objects.filter(action="governance.close_ballot").count() == 1

    def test_concurrent_openings_create_one_ballot(self):
        meeting = scenes.create_assembly()

        def twice(motion, patience):
            action = partial(ballots.open_ballot, resolution=motion, by_phone=True)
            return run_race(action, action, before=[(Ballot.objects, "create")], patience=patience)

        with without_locks():
            assert twice(create_resolution(meeting), LONG) == ["IntegrityError", "done"]
        motion = create_resolution(meeting)
        assert twice(motion, SHORT) == ["done", "refused"]
        assert motion.ballots.get().electors.count() == 6

    def test_concurrent_approvals_get_consecutive_register_entries(self):
        body = create_bodies()["assembly"]

        def two_approved(patience):
            drafted = [move_start_to_now(create_draft_meeting(body)) for _ in range(2)]
            Meeting.objects.filter(pk__in=[meeting.pk for meeting in drafted]).update(
                state=Meeting.State.DRAFTED
            )
            actions = [
                partial(minutes.approve_minutes, meeting=reload_meeting(meeting), on=today())
                for meeting in drafted
            ]
            return run_race(*actions, before=[(RegisterEntry.objects, "create")], patience=patience)

        with without_locks():
            assert two_approved(LONG) == ["IntegrityError", "done"]
        assert two_approved(SHORT) == ["done", "done"]
        places, numbers = zip(*body.register.values_list("position", "number"), strict=True)
        assert sorted(places) == [1, 2, 3]
        assert len(set(numbers)) == 3
        assert services.verify_register(body) is None


def counted(ballot):
    """Return the number of ballots counted in the result."""
    return sum(box["ballots"] for box in ballot.result_sheet["urns"])
