"""Race conditions on one meeting or one seat, run on PostgreSQL with its real locks.

Each test first runs the race without the lock, to prove that the harness reproduces it.
"""

from contextlib import ExitStack
from datetime import date
from functools import partial

import pytest
from django.test import TransactionTestCase

from association.governance.meetings.services import attendance, convocation, proxies
from association.governance.meetings.services.quorum import get_current_quorums
from association.governance.models import Body, Mandate, Presence, Proxy
from cms.mail.models import Message
from tests import factories
from tests.association.governance.factories import (
    create_assembly,
    create_college,
    create_draft_meeting,
    create_mandate,
    create_seat,
    get_participant,
    reload_meeting,
)
from tests.association.governance.meetings import scenes
from tests.concurrency import run_race, without_locks


@pytest.mark.postgresql
class TwoAtOnce(TransactionTestCase):
    def the_hour(self, members):
        meeting = scenes.create_meeting(scenes.create_body("assembly"))
        college = create_college("Hôpitaux")
        for rank in range(1, members + 1):
            scenes.add_member(meeting, str(rank), college)
        return meeting

    def test_concurrent_proxies_cannot_exceed_holder_limit(self):
        meeting = self.the_hour(members=8)
        members = [get_participant(meeting, f"CH {rank}") for rank in range(1, 9)]

        def race_for_last_proxy_slot(holder, first, *late):
            proxies.give_proxy(giver=first, holder=holder, via="staff")
            actions = [
                lambda giver=giver: proxies.give_proxy(giver=giver, holder=holder, via="staff")
                for giver in late
            ]
            return run_race(*actions, before=[(Proxy.objects, "create")])

        with without_locks():
            assert race_for_last_proxy_slot(*members[:4]) == ["done", "done"]
        assert members[0].held_proxies.count() == 3, "one more than the statutes allow"
        attendance.record_arrival(participant=members[0])
        assert get_current_quorums(reload_meeting(meeting))[0].quorum.whole.represented == 2, (
            "even then, no more than two count"
        )

        assert race_for_last_proxy_slot(*members[4:]) == ["done", "refused"]
        assert members[4].held_proxies.count() == 2

    def test_concurrent_check_ins_record_one_arrival(self):
        meeting = self.the_hour(members=2)
        for name, outcomes in (("CH 1", ["IntegrityError", "done"]), ("CH 2", ["done", "done"])):
            actions = [
                lambda name=name: attendance.record_arrival(participant=get_participant(meeting, name))
            ] * 2
            with without_locks() if "IntegrityError" in outcomes else ExitStack():
                assert run_race(*actions, before=[(Presence, "save")]) == outcomes
            assert get_participant(meeting, name).presences.count() == 1

    def test_arrival_concurrent_with_proxy_leaves_no_active_proxy(self):
        meeting = self.the_hour(members=4)

        def arrives_while_giving(giver, holder):
            return run_race(
                lambda: attendance.record_arrival(participant=get_participant(meeting, giver)),
                lambda: proxies.give_proxy(
                    giver=get_participant(meeting, giver),
                    holder=get_participant(meeting, holder),
                    via="staff",
                ),
                before=[(Presence, "save"), (Proxy.objects, "create")],
            )

        with without_locks():
            assert arrives_while_giving("CH 1", "CH 2") == ["done", "done"]
        assert get_participant(meeting, "CH 1").given_proxies.filter(ended_at=None).exists(), (
            "present, and represented"
        )
        arrives_while_giving("CH 3", "CH 4")
        assert get_participant(meeting, "CH 3").presences.exists()
        assert not get_participant(meeting, "CH 3").given_proxies.filter(ended_at=None).exists()

    def test_concurrent_convocations_send_each_email_once(self):
        first = create_assembly(colleges=["Hôpitaux"], per_college=3, convened=False)
        second = create_draft_meeting(first.body)
        for meeting, outcomes in ((first, ["IntegrityError", "done"]), (second, ["done", "refused"])):
            Message.objects.all().delete()
            actions = [lambda meeting=meeting: convocation.convene(meeting=meeting)] * 2
            with without_locks() if meeting == first else ExitStack():
                assert run_race(*actions, before=[(convocation, "fix_roll")]) == outcomes
            assert Message.objects.count() == 3
            assert meeting.participants.count() == 3

    def test_concurrent_designations_to_one_seat_create_one_mandate(self):
        """The two terms overlap in 2025 only. Without the lock, the exclusion constraint rejects one."""
        board = Body.objects.create(name="Conseil", short_name="CA", slug="ca", kind=Body.Kind.BOARD)
        terms = [
            {"start_on": date(2024, 1, 1), "end_on": date(2026, 1, 1)},
            {"start_on": date(2025, 1, 1), "end_on": None},
        ]
        for label, locked in (("Siège 1", False), ("Siège 2", True)):
            board_seat = create_seat(board, label)
            actions = [
                partial(create_mandate, board_seat, factories.create_person(), **term) for term in terms
            ]
            with ExitStack() if locked else without_locks():
                outcomes = set(run_race(*actions, before=[(Mandate, "save")]))
            # Two inserts that reach the constraint together can deadlock, which aborts one of them.
            failures = ("refused",) if locked else ("IntegrityError", "OperationalError")
            assert outcomes in [{"done", failure} for failure in failures]
            assert board_seat.mandates.count() == 1
