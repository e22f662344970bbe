"""Tests of the demo's governing bodies: seats, past meetings, votes and upcoming meetings."""

from collections import Counter
from datetime import timedelta
from io import StringIO

from django.core.management import call_command
from django.utils import timezone

from association.governance.bodies.rules.seats import get_seat_status
from association.governance.bodies.services.mandates import mandates
from association.governance.meetings.models.participants import Participant, Proxy
from association.governance.meetings.services import attendance, convocation, opening_and_closing
from association.governance.meetings.services.quorum import get_current_quorums, is_quorum_expected
from association.governance.models import (
    AgendaItem,
    Body,
    ItemKind,
    Mandate,
    Meeting,
    RegisterEntry,
    RuleSet,
    Seat,
)
from association.governance.votes.models import Ballot, Candidate, Elector, Interest, Resolution
from association.membership.models import College
from association.people.models import User
from association.records.terms import find_term_conflict
from cms.mail.models import Message
from demo.association.governance import upcoming_meetings
from demo.association.governance.upcoming_meetings import BEGINNING, LATE, YEARLY
from demo.size import by_size
from demo.tasks import keep_assemblies_ahead
from tests.association.governance.factories import get_first_arrived
from tests.association.governance.recount import recount
from tests.demo.base import DemoTestCase, FullSizeTestCase


def meeting(title):
    return Meeting.objects.select_related("body", "rule_set").get(title=title)


def count_seats_by_status(kind):
    """Count a body's seats by their status today."""
    counts = Counter()
    holders = Mandate.objects.active().filter(kind="holder").with_organisation_link()
    belonging = dict(holders.values_list("seat", "is_affiliated"))
    for seat in Seat.objects.filter(body__kind=kind).prefetch_related("mandates"):
        terms = [mandate.term for mandate in seat.mandates.all()]
        assert not any(find_term_conflict(terms, term, mandates.conflict_rules) for term in terms), seat
        counts[
            get_seat_status(terms, timezone.localdate(), is_affiliated=belonging.get(seat.pk, True)).value
        ] += 1
    return counts


class TestSeats(DemoTestCase):
    def test_board_has_56_seats_in_6_colleges_and_two_ex_officio(self):
        seats = Seat.objects.active().filter(body__kind="board")
        shares = Counter(seats.filter(has_vote=True).values_list("college__slug", flat=True))
        assert shares == dict(College.objects.values_list("slug", "board_seats"))
        assert (len(shares), shares.total()) == (6, 56)
        assert seats.filter(has_vote=False, college=None).count() == 2

    def test_executive_board_has_20_seats_with_offices(self):
        seats = Seat.objects.active().filter(body__kind="executive")
        offices = Counter(seats.exclude(office="").values_list("office", flat=True))
        assert seats.count() == 20
        assert offices == {"president": 1, "vice_president": 3, "secretary": 1, "treasurer": 1}
        people = Mandate.objects.active().filter(kind="holder")
        directors = people.filter(seat__body__kind="board").values("person")
        assert not people.filter(seat__body__kind="executive").exclude(person__in=directors).exists()

    def test_some_seats_need_attention(self):
        board = count_seats_by_status("board")
        # More terms are about to end in the months before the yearly election.
        assert board["expiring"] >= 3 and board.pop("expiring") + board.pop("filled") == 52
        assert board == {"vacant": 2, "expired": 2, "orphaned": 2}
        executive = count_seats_by_status("executive")
        assert executive.pop("expiring", 0) + executive.pop("filled", 0) == 19
        assert executive == {"expired": 1}

    def test_seat_holders_represent_a_member_of_the_seats_college(self):
        for mandate in Mandate.objects.exclude(seat__college=None).select_related("seat", "organisation"):
            membership = mandate.organisation.memberships.active(mandate.start_on)
            college = membership.with_college(mandate.start_on).get().college_id
            assert college == mandate.seat.college_id, mandate


class TestMeetings(DemoTestCase):
    def test_each_body_has_adopted_rules_that_quote_their_articles(self):
        for body in Body.objects.all():
            rules = RuleSet.objects.filter(body=body).in_force().first()
            assert all("art." in rule.quorum_article for rule in rules.decision_rules.all()), body
        assert RuleSet.objects.get(effective_on=None).body.kind == "board"

    def test_stored_quorum_results_match_recomputed_ones(self):
        for past_meeting in Meeting.objects.filter(state__in=Meeting.State.held()).select_related(
            "body", "rule_set"
        ):
            stamp = past_meeting.quorum_records.last()
            present = past_meeting.participants.filter(
                presences__arrived_at__lte=stamp.recorded_at, presences__left_at__gt=stamp.recorded_at
            )
            assert present.voting().count() == stamp.present, past_meeting
            assert past_meeting.participants.voting().count() == stamp.entitled, past_meeting

    def test_no_email_is_sent(self):
        assert not Message.objects.filter(kind__startswith="governance").exists()


class TestMeetingsAtFullSize(FullSizeTestCase, TestMeetings):
    def test_only_one_meeting_lacked_quorum_and_was_reconvened(self):
        held = Meeting.objects.filter(state__in=Meeting.State.held())
        kinds = Counter(held.values_list("body__kind", flat=True))
        assert kinds == {"assembly": 4, "board": 8, "executive": 8}
        failed = held.get(without_quorum=True)
        assert failed.second_call.starts_at - failed.starts_at >= timedelta(days=15)
        for held_meeting in held.prefetch_related("quorum_records", "items"):
            stamps = held_meeting.quorum_records.all()
            assert {stamp.reached for stamp in stamps} == {not held_meeting.without_quorum}, held_meeting
            assert held_meeting.without_quorum or all(item.notes for item in held_meeting.items.all()), (
                held_meeting
            )


class TestVotes(DemoTestCase):
    def test_every_decision_item_was_voted_during_its_meeting(self):
        held = Meeting.objects.filter(state__in=Meeting.State.held(), without_quorum=False)
        for item in AgendaItem.objects.deciding().filter(meeting__in=held).select_related("meeting"):
            decided = item.resolutions.decided()
            assert decided.exists() and decided.count() == item.resolutions.count(), item
            for ballot in Ballot.objects.filter(resolution__item=item):
                assert item.opened_at <= ballot.opened_at < ballot.closed_at <= item.meeting.closed_at, ballot

    def test_independent_recount_gives_same_results(self):
        tally_sheets = [ballot.result_sheet for ballot in Ballot.objects.all()]
        assert len(tally_sheets) > by_size(small=20, full=60)
        for tally_sheet in tally_sheets:
            assert recount(tally_sheet)[1] == [], tally_sheet["question"]

    def test_elected_candidates_hold_the_seats(self):
        elected = Candidate.objects.filter(elected=True, resolution__state="proclaimed")
        assert elected.count() > by_size(small=15, full=40)
        for candidate in elected.select_related("resolution__item__meeting"):
            day = timezone.localdate(candidate.resolution.item.meeting.starts_at)
            seats = candidate.resolution.seats.all()
            assert Mandate.objects.filter(
                person=candidate.person_id, seat__in=seats, start_on=day
            ).exists(), candidate


class TestVotesAtFullSize(FullSizeTestCase, TestVotes):
    def test_there_is_one_of_each_kind_of_vote(self):
        texts = Ballot.objects.filter(resolution__kind="text")
        assert texts.filter(outcome="rejected", resolution__item__regime="extraordinary").exists()
        assert [ballot.outcome for ballot in texts if "casting_vote" in ballot.result_sheet] == ["adopted"]
        assert texts.filter(secret=True).count() == texts.filter(by_phone=True).count() == 1
        recusal = Interest.objects.get(withdraws=True)
        electors = Elector.objects.filter(ballot__resolution__item=recusal.item)
        assert electors.exists() and not electors.filter(participant=recusal.participant).exists()
        with_deadline = Resolution.objects.exclude(due_on=None)
        assert with_deadline.exclude(done_on=None).exists()
        assert with_deadline.filter(done_on=None, due_on__lt=timezone.localdate()).exists()


class TestRegister(DemoTestCase):
    def test_president_has_an_agenda_to_approve_minutes_to_sign_and_decisions_to_carry_out(self):
        meetings = Meeting.objects.filter(approvals__person__user__email="presidence@demo.invalid")
        assert set(meetings.values_list("approvals__subject", flat=True)) == {"agenda", "minutes"}
        assert Resolution.objects.filter(done_on=None).exclude(due_on=None).exists()


class TestRegisterAtFullSize(FullSizeTestCase, TestRegister):
    def test_register_has_two_years_of_intact_minutes(self):
        output = StringIO()
        call_command("verify_register", stdout=output)
        assert output.getvalue().count("intact") == 3
        board = RegisterEntry.objects.filter(body__kind="board").order_by("position")
        assert [str(entry) for entry in board] == [
            *("CA 2024-1", "CA 2025-1", "CA 2025-2", "CA 2025-3", "CA 2025-4", "CA 2026-1", "CA 2026-2")
        ]
        assert Resolution.objects.public().filter(item__meeting__body__kind="board").count() > 15


class TestUpcomingMeetings(DemoTestCase):
    def test_assembly_is_ready_to_open_and_lacks_one_college(self):
        assembly = meeting(BEGINNING)
        assembly = opening_and_closing.open_meeting(meeting=assembly, chair=get_first_arrived(assembly))
        (current,) = get_current_quorums(assembly)
        college = College.objects.get(slug=LATE)
        assert current.quorum.whole.reached and current.quorum.failing == [college.pk]
        absent = assembly.participants.filter(college=college, presences=None).exclude(person=None)
        for participant in absent.voting()[:2]:
            attendance.record_arrival(participant=participant)
        assert get_current_quorums(assembly)[0].reached

    def test_upcoming_assemblies_have_resolutions_and_a_candidate(self):
        for title in (BEGINNING, YEARLY):
            for item in meeting(title).items.filter(kind__in=ItemKind.deciding()):
                assert item.resolutions.exists(), item
        elections = Resolution.objects.filter(kind="election", state="prepared")
        assert not elections.filter(candidates=None).exists()
        representative = Participant.objects.get(
            person__user__email="representant@demo.invalid", meeting__title=BEGINNING
        )
        assert elections.get(item__meeting__title=BEGINNING).college == representative.college

    def test_annual_assembly_is_half_answered_and_forecast_lacks_quorum(self):
        yearly = meeting(YEARLY)
        participants = yearly.participants.all()
        answered = participants.exclude(answers=None).count() / participants.count()
        assert yearly.starts_at > timezone.now() + timedelta(days=15) and 0.4 < answered < 0.6
        assert Proxy.objects.filter(giver__meeting=yearly, holder=None).exists()
        assert not is_quorum_expected(yearly)
        documents = [document for item in yearly.items.all() for document in item.documents.all()]
        assert len(documents) == 6
        for document in documents:
            with document.file.open() as file:
                assert file.read(5) == b"%PDF-", document

    def test_demo_representative_is_convened_and_has_not_answered(self):
        user = User.objects.get(email="representant@demo.invalid")
        participations = Participant.objects.visible_to(user).filter(
            meeting__state="convened", meeting__is_consultation=False
        )
        assert set(participations.values_list("meeting__title", "answers")) == {
            (BEGINNING, None),
            (YEARLY, None),
        }

    def test_draft_meeting_is_blocked_by_missing_patients_agenda_item(self):
        draft = Meeting.objects.select_related("body", "rule_set").get(state="draft")
        (blocking,) = [remark for remark in convocation.get_convocation_problems(draft) if remark.blocking]
        assert "temps de parole des associations de patients" in blocking.text

    def test_meetings_not_held_are_postponed(self):
        assemblies = Meeting.objects.filter(title__in=[BEGINNING, YEARLY])
        delay = timedelta(days=60)
        for assembly in assemblies:
            Meeting.objects.filter(pk=assembly.pk).update(
                starts_at=assembly.starts_at - delay, ends_at=assembly.ends_at - delay
            )
        keep_assemblies_ahead()
        assert timedelta(0) < meeting(BEGINNING).starts_at - timezone.now() < timedelta(hours=2)
        assert meeting(YEARLY).starts_at == upcoming_meetings.get_annual_assembly_start()


class TestUpcomingMeetingsAtFullSize(FullSizeTestCase, TestUpcomingMeetings):
    """The same tests, on the full size."""
