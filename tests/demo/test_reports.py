"""Tests that each figure of the demo's report matches the screen it comes from."""

from django.core.management import call_command

from association.people.models import User
from cms.core.dated import today
from cms.core.french import french_date
from observatory.indicators.figures import YearMeasurements
from observatory.indicators.sources import INDICATOR_SOURCES
from observatory.models import Edition, Indicator, Report, Submission
from tests.demo.base import DemoTestCase, FullSizeTestCase
from tests.demo.screen_figures import OF_ALL_YEARS, OF_THIS_YEAR, BackOfficeExports, sum_all_fortnights


class TestReports(DemoTestCase):
    def test_submissions_wait_for_validation_and_the_report_is_unfinished(self):
        assert Submission.objects.filter(state=Submission.State.SUBMITTED).count() == 3
        assert Report.objects.first().year == 2026
        assert Edition.objects.published().latest("year").year == 2025

    def test_editions_are_frozen_before_their_vote_then_published_and_sent(self):
        for edition in Edition.objects.all():
            vote = Edition.objects.get(kind="rapport", year=edition.year).resolution
            assert edition.frozen_on < vote.item.meeting.starts_at.date() <= edition.published_on <= today()
            assert edition.content["read_on"] == french_date(edition.frozen_on)
            assert not edition.deliveries.exclude(delivered_on=edition.published_on).exists()

    def test_every_indicator_source_has_a_cross_check(self):
        assert INDICATOR_SOURCES.keys() == OF_THIS_YEAR.keys() | OF_ALL_YEARS.keys()


class TestReportsAtFullSize(FullSizeTestCase, TestReports):
    def test_two_reports_are_approved_and_one_is_being_written(self):
        reports = Edition.objects.published().filter(kind="rapport").exclude(resolution=None)
        assert ([record.year for record in reports], Report.objects.first().year) == ([2025, 2024], 2026)
        submissions = list(Submission.objects.filter(collection__year=2026).select_related("collection"))
        assert (
            len(submissions),
            sum(bool(record.submitted_on) for record in submissions),
            sum(record.is_on_time for record in submissions),
        ) == (35, 31, 28)
        call_command("verify_editions")


def counted(code, year):
    """Return the one or two numbers that the report would print. A missing value counts as zero."""
    value = YearMeasurements(year).for_indicator(Indicator.objects.get(code=code)).value
    return tuple(number for number in value or () if number is not None)


def same_as_its_screen(code):
    def test(self):
        if code in OF_ALL_YEARS:
            years = [numbers for year in range(2019, today().year + 1) if (numbers := counted(code, year))]
            reported = tuple(map(sum, zip(*years, strict=True)))
            on_screen = sum_all_fortnights(OF_ALL_YEARS[code])
        else:
            self.client.force_login(User.objects.get(email="administration@demo.invalid"))
            reported = counted(code, today().year)
            on_screen = OF_THIS_YEAR[code](BackOfficeExports(self.client))
        on_screen = on_screen if isinstance(on_screen, tuple) else (on_screen,)
        assert reported == on_screen or not (any(reported) or on_screen[0])

    return test


for code in INDICATOR_SOURCES:
    setattr(TestReports, f"test_{code.replace('.', '_')}_is_that_of_its_screen", same_as_its_screen(code))
