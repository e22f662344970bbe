"""Tests of the demo's two years of working group meetings."""

from datetime import date, timedelta
from unittest.mock import patch

from django.utils import timezone

from association.groups.models import GroupMeeting, GroupRole, Invitee
from cms.mail.models import Message
from demo.association.groups import meetings as group_meetings
from demo.association.groups.working_groups import SUSPENDED, SUSPENDED_ON
from tests import factories
from tests.cms.documents.pdf_parser import parse_pdf
from tests.demo.base import DemoTestCase, FullSizeTestCase


def get_meeting_dates(code, **conditions):
    """Return a group's meeting dates, earliest first."""
    rows = GroupMeeting.objects.filter(group__code=code, **conditions).order_by("starts_at")
    return [timezone.localdate(starts_at) for starts_at in rows.values_list("starts_at", flat=True)]


def snapshot_meetings():
    rows = Invitee.objects.order_by("meeting__group__code", "meeting__starts_at", "person__search_text")
    return list(rows.values_list("meeting__starts_at", "person__search_text", "answer", "presence"))


class TestGroupMeetings(DemoTestCase):
    def test_only_group_members_are_invited_with_their_workplace(self):
        assert not Invitee.objects.filter(role=GroupRole.Role.GUEST).exists()
        assert not Invitee.objects.filter(organisation=None).exists()

    def test_attendance_is_partial_and_follows_replies(self):
        rows = Invitee.objects.filter(meeting__state="held")
        present = rows.filter(presence__in=Invitee.Presence.present())
        assert 0.3 < present.count() / rows.count() < 0.9
        assert not rows.filter(presence="").exists()
        assert not present.filter(answer="no").exists()
        assert not Invitee.objects.exclude(meeting__state="held").exclude(presence="").exists()

    def test_no_email_is_sent(self):
        assert not Message.objects.filter(kind__startswith="groups").exists()

    def test_minutes_exist_and_are_labelled_as_invented(self):
        with (
            GroupMeeting.objects.filter(minutes_version=1)
            .earliest("starts_at")
            .issued_documents.get()
            .file.open() as file
        ):
            assert "ce compte rendu est inventé" in parse_pdf(file.read()).words
        last = GroupMeeting.objects.filter(group__code="thorax", state="held").latest("starts_at")
        assert not last.has_minutes, "one waits for its minutes"

    def test_meeting_generation_is_deterministic(self):
        first = snapshot_meetings()
        GroupMeeting.objects.all().delete()
        with patch.object(group_meetings, "_publish"):
            group_meetings.create_meetings(factories.UserFactory())
        assert snapshot_meetings() == first


class TestGroupMeetingsAtFullSize(FullSizeTestCase, TestGroupMeetings):
    def test_a_group_has_met_four_times_a_year_for_two_years_and_meets_again(self):
        held_dates = get_meeting_dates("thorax", state="held")
        assert len(held_dates) in (8, 9)
        assert held_dates[0] < date(2025, 2, 1)
        gaps = [later - sooner for sooner, later in zip(held_dates, held_dates[1:], strict=False)]
        assert timedelta(60) < min(gaps) and max(gaps) < timedelta(125)
        assert min(get_meeting_dates("thorax", state="convened")) > group_meetings.NOW

    def test_one_group_has_not_met_for_a_year_and_a_suspended_one_does_not_meet(self):
        assert max(get_meeting_dates("sarcome")) < group_meetings.NOW - timedelta(days=365)
        assert max(get_meeting_dates(SUSPENDED)) < SUSPENDED_ON
