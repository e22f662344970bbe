"""Tests that the demo's training sessions have plausible dates and places."""

from django.utils import timezone

from association.groups.models import GroupMeeting
from association.people.models import User
from association.records.working_days import is_working_day
from cms.site.pages.models import EventPage
from demo.size import by_size
from tests.demo.base import DemoTestCase, FullSizeTestCase
from training.catalogue.models import CourseSession


class TestTrainings(DemoTestCase):
    def test_sessions_are_on_working_days(self):
        sessions = CourseSession.objects.prefetch_related("slots")
        assert sessions.count() > by_size(small=10, full=20)
        for session in sessions:
            for slot in session.slots.all():
                assert is_working_day(slot.day), slot

    def test_events_and_group_meetings_are_on_working_days(self):
        for model in (EventPage, GroupMeeting):
            for event in model.objects.all():
                assert is_working_day(timezone.localdate(event.starts_at)), event

    def test_training_manager_dashboard_lists_sessions_of_the_week(self):
        self.client.force_login(User.objects.get(email="formations@demo.invalid"))
        [first, *_] = self.client.get("/admin/").context["dashboard_panels"]
        assert first.title == "Sessions de la semaine"
        assert first.entries[0].lines


class TestTrainingsAtFullSize(FullSizeTestCase, TestTrainings):
    def test_one_session_takes_place_in_two_towns(self):
        [first, second] = max(
            (session.sittings for session in CourseSession.objects.all()),
            key=lambda sittings: len({sitting.place for sitting in sittings}),
        )
        assert first.day < second.day
        assert first.venue.city != second.venue.city
