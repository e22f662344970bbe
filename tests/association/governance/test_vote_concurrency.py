"""Concurrency tests on PostgreSQL: no vote is lost or counted twice while casting, counting and sealing."""

import time
from functools import partial

import pytest
from django.test import TransactionTestCase

from association.governance.meetings.services import minutes
from association.governance.models import Ballot, Meeting, RegisterEntry, SecretVote
from association.governance.register import services
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import ballots, counting, voting
from cms.core.dated import today
from cms.core.models import AuditEntry
from tests.association.governance.factories import create_draft_meeting, move_start_to_now, reload_meeting
from tests.association.governance.vote_helpers import (
    build_hand_count,
    cast_member_vote,
    create_open_assembly,
    create_resolution,
)
from tests.concurrency import run_race, without_locks

ROUNDS = 50
#: Seconds that a thread waits for the other at the barrier. Without locks the other arrives, so the wait can
#: be long. With locks it cannot arrive, so the wait is short.
LONG = 20
SHORT = 0.03
#: The barrier just before a vote is written, once everything has been read and validated.
ABOUT_TO_VOTE = (voting, "_check_presence")
#: The barrier after the elector is marked as having voted, before the secret vote is stored.
ABOUT_TO_KEEP = (SecretVote.objects, "bulk_create")


def by_phone(meeting, **options):
    return ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True, **options)


@pytest.mark.postgresql
class ConcurrentVotingTests(TransactionTestCase):
    @pytest.mark.slow
    def test_concurrent_votes_of_one_member_count_once(self):
        meeting = create_open_assembly(colleges=["Hôpitaux"], per_college=5)

        def twice(ballot, name, patience):
            actions = [partial(cast_member_vote, ballot, meeting, name, choice) for choice in (FOR, AGAINST)]
            return run_race(*actions, before=[ABOUT_TO_VOTE], patience=patience)

        ballot = by_phone(meeting, secret=True)
        with without_locks():
            assert twice(ballot, "Hôpitaux 1", patience=LONG) == ["done", "done"]
        assert ballot.secret_votes.count() == 2, "one member, two votes"
        ballots.cancel_ballot(ballot=ballot, because="Un membre a voté deux fois")

        for number in range(ROUNDS):
            rank = number % 5
            if rank == 0:
                ballot = by_phone(meeting, secret=True)
            assert twice(ballot, f"Hôpitaux {rank + 1}", SHORT) == ["done", "refused"]
            assert ballot.secret_votes.count() == rank + 1
            if rank == 4:
                ballots.close_phone_voting(ballot=ballot)
                assert counted(counting.close_without_manual_count(ballot=ballot)) == 5

    @pytest.mark.slow
    def test_vote_concurrent_with_closing_is_counted_or_refused(self):
        meeting = create_open_assembly(colleges=["Hôpitaux"], per_college=3)

        def closes(ballot):
            time.sleep(ROUNDS / 1000)
            ballots.close_phone_voting(ballot=ballot)
            counting.close_without_manual_count(ballot=ballot)
            self.reads(ballot)

        def comes(ballot, after):
            time.sleep(after / 1000)
            cast_member_vote(ballot, meeting, "Hôpitaux 2", FOR)

        def race(after, patience=SHORT, before=ABOUT_TO_VOTE):
            """Race a vote against the closing and return (votes accepted, votes counted).

            Unless locks prevent it, the vote is written after the result is computed. `after` is the delay of
            the vote in milliseconds.
            """
            ballot = by_phone(meeting, secret=bool(after % 4))
            for name in ("Hôpitaux 1", "Hôpitaux 3"):
                cast_member_vote(ballot, meeting, name, FOR)
            actions = [partial(closes, ballot), partial(comes, ballot, after)]
            outcomes = run_race(*actions, before=[before, (self, "reads")], patience=patience)
            assert outcomes in (["done", "done"], ["done", "refused"])
            ballot.refresh_from_db()
            # Two votes were cast earlier, and one "done" outcome is the closing itself.
            return outcomes.count("done") + 1, counted(ballot)

        with without_locks():
            assert race(1, LONG, ABOUT_TO_KEEP) == (3, 2), "accepted, and lost"
        results = {race(after) for after in range(0, 2 * ROUNDS, 2)}
        assert results == {(2, 2), (3, 3)}, "some came in time, others too late, and none was lost"

    def reads(self, ballot):
        """Do nothing. This is the barrier that marks the moment when the result has been computed."""

    def test_concurrent_counts_close_ballot_once(self):
        meeting = create_open_assembly(colleges=["Hôpitaux"], per_college=3)
        ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True)
        enter = partial(counting.enter_count, ballot=ballot, tallies=[build_hand_count(2, 1)], user=None)
        outcomes = run_race(enter, enter, before=[(counting, "log_meeting_action")], patience=SHORT)
        assert outcomes.count("done") == 1
        assert AuditEntry.objects.filter(action="governance.close_ballot").count() == 1

    def test_concurrent_openings_create_one_ballot(self):
        meeting = create_open_assembly(colleges=["Hôpitaux"], per_college=3)

        def twice(motion, patience):
            action = partial(ballots.open_ballot, resolution=motion, by_phone=True)
            return run_race(action, action, before=[(Ballot.objects, "create")], patience=patience)

        with without_locks():
            assert twice(create_resolution(meeting), LONG) == ["IntegrityError", "done"]
        motion = create_resolution(meeting)
        assert twice(motion, SHORT) == ["done", "refused"]
        assert motion.ballots.get().electors.count() == 3

    def test_concurrent_approvals_get_consecutive_register_entries(self):
        body = create_open_assembly(colleges=["Hôpitaux"], per_college=3).body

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
