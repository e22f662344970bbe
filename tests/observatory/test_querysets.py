"""Which figures and reports count, which the site shows, and which a user of Mon espace may see."""

from datetime import date

import pytest

from observatory.espace import get_user_submissions
from observatory.models import (
    Collection,
    Edition,
    Extract,
    FortnightTotal,
    Indicator,
    IndicatorValue,
    Lesson,
    MeetingCount,
    ObservatoryPage,
    PracticeAudit,
    PracticeMeasure,
    Submission,
)
from observatory.reports.public_views import ReportRequestView
from observatory.search import get_edition_entries
from observatory.uploads import espace as uploads_espace
from observatory.uploads import views as uploads_views
from tests.care import factories as care_factories
from tests.care.factories import LONG_AGO, create_facility, days_from_today
from tests.factories import now
from tests.observatory.factories import create_cycle
from tests.public_site import restrict_to_signed_in
from tests.routes import filter_found, get_route_context, make_request

pytestmark = pytest.mark.django_db


def edition(year=2025, number=1, kind="rapport", published=True):
    content = {
        "title": f"{kind} {year} v{number}",
        "year": year,
        "headlines": [],
        "chapters": [],
        "other_figures": [],
        "annexes": [],
    }
    return Edition.objects.create(
        kind=kind,
        year=year,
        number=number,
        content=content,
        published_on=days_from_today(0) if published else None,
    )


def extract(**fields):
    return Extract.objects.create(**{"first_on": LONG_AGO, "last_on": LONG_AGO} | fields, meetings=0, cases=0)


def submission(organisation=None, **fields):
    collection = Collection.objects.create(
        title=Collection.objects.count(),
        year=2025,
        due_on=days_from_today(0),
        closed_on=fields.pop("closed_on", None),
    )
    return collection.submissions.create(organisation=organisation or create_facility(), **fields)


def test_site_lists_and_serves_only_published_editions(site):
    page = ObservatoryPage.objects.get()
    corrected = edition()
    latest = edition(number=2)
    draft = edition(number=3, published=False)
    editions = [corrected, latest, draft]
    assert list(get_route_context(page)["editions"]) == [latest]
    assert set(get_route_context(page, "rapports/")["page_obj"]) == {corrected, latest}
    assert filter_found(lambda row: get_route_context(page, f"rapports/{row.pk}/"), editions) == {
        corrected,
        latest,
    }
    assert [get_route_context(page, f"rapports/{row.pk}/")["later"] for row in editions[:2]] == [latest, None]
    assert not filter_found(lambda row: page.edition_file(make_request(), row.pk, "pdf"), [draft])


def test_published_edition_is_searchable_and_can_be_requested_while_the_observatory_is_public(site):
    editions = [edition(), edition(number=2), edition(number=3, published=False)]
    ids = [row.pk for row in editions]
    edition(2024)
    assert [entry.title for entry in get_edition_entries(ids)] == ["rapport 2025 v2"]
    assert filter_found(ReportRequestView().load_object, ids) == set(ids[:2])
    restrict_to_signed_in(ObservatoryPage.objects.get())
    assert list(get_edition_entries(ids)) == []
    assert not filter_found(ReportRequestView().load_object, ids)


def test_site_lists_and_serves_only_published_syntheses(site):
    page = ObservatoryPage.objects.get()
    published = create_cycle(days_from_today(-14), published_on=days_from_today(0))
    draft = create_cycle(days_from_today(0))
    assert get_route_context(page)["synthesis"] == published
    assert list(get_route_context(page, "sentinelles/")["page_obj"]) == [published]
    served = filter_found(lambda row: get_route_context(page, f"sentinelles/{row.pk}/"), [published, draft])
    assert served == {published}


@pytest.mark.parametrize(
    ("compliant_count", "sample", "has_sample"),
    [(4, 50, False), (5, 50, True), (45, 50, True), (46, 50, False)],
)
def test_audit_result_is_published_without_a_sample_that_reveals_fewer_than_five_cases(
    compliant_count, sample, has_sample
):
    result = PracticeMeasure(compliant_count=compliant_count, sample=sample).public_result
    assert result.startswith(f"{2 * compliant_count}\u00a0%")
    assert (str(sample) in result) is has_sample


def test_audit_of_fewer_than_five_cases_publishes_no_result():
    assert PracticeMeasure(compliant_count=4, sample=4).public_result == "Trop peu de dossiers"
    assert PracticeMeasure(compliant_count=5, sample=5).public_result.startswith("100")


def test_contact_sees_the_submissions_of_their_organisation_and_of_its_sites():
    hospital = create_facility()
    own = {submission(hospital), submission(create_facility(kind="site", parent=hospital))}
    submission()
    assert set(get_user_submissions(care_factories.create_secretary(hospital))) == own


def test_contact_uploads_for_their_own_monitored_boards_and_staff_for_all_monitored_boards():
    own = care_factories.create_entry()
    other = care_factories.create_entry()
    proposed = care_factories.create_entry(organisation=own.organisation, validated_on=None)
    proposed.changes.create(state="proposed")
    request = make_request(care_factories.create_secretary(own.organisation))
    assert set(uploads_espace.UploadCountsView(request=request).get_allowed_boards()) == {own}
    assert set(uploads_views.UploadCountsView(request=request).get_allowed_boards()) == {own, other}


def test_submission_is_pending_while_it_is_to_send_and_its_collection_is_open():
    pending = {submission(), submission(state="sent_back")}
    for reason in ({"answered_at": now()}, {"withdrawn_on": LONG_AGO}, {"closed_on": LONG_AGO}):
        submission(**reason)
    assert set(Submission.objects.pending()) == pending


def test_self_evaluation_lists_the_current_actions_about_ended_audits_and_public_indicators():
    def lesson(action="Former", **fields):
        return Lesson.objects.create(action=action, **{"noted_on": date(2025, 6, 1)} | fields)

    ended, later = (
        PracticeAudit.objects.create(ended_on=on) for on in (date(2025, 12, 31), date(2026, 1, 1))
    )
    public, internal = (Indicator.objects.create(code=f"essai.{flag}", public=flag) for flag in (1, 0))
    listed = [
        lesson(audit=ended, done_on=date(2025, 1, 1)),
        lesson(indicator=public, noted_on=date(2026, 12, 31)),
    ]
    lesson(audit=later)
    lesson(audit=ended, action="")
    lesson(audit=ended, done_on=date(2024, 12, 31))
    lesson(indicator=internal)
    lesson(indicator=public, noted_on=date(2027, 1, 1))
    assert list(Lesson.objects.for_self_evaluation(2025)) == listed


def test_corrected_value_is_not_current():
    values = Indicator.objects.create(code="essai").values
    correction = values.create(year=2025, numerator=2, corrects=values.create(year=2025, numerator=1))
    assert list(IndicatorValue.objects.current()) == [correction]


def test_meetings_and_totals_overlap_a_period_if_they_have_a_day_in_it_and_are_not_replaced():
    def count(on, until=None, **fields):
        return MeetingCount.objects.create(on=on, until=until, **source, **fields)

    source = {"board": care_factories.create_entry(), "extract": extract()}
    overlapping = {
        count(days_from_today(0)),
        count(days_from_today(9)),
        count(days_from_today(-365), until=days_from_today(0)),
    }
    count(days_from_today(-1))
    count(days_from_today(10))
    count(days_from_today(-30), until=days_from_today(-1))
    count(days_from_today(5), replaced_by=extract())
    assert set(MeetingCount.objects.overlapping(days_from_today(0), days_from_today(9))) == overlapping


def test_fortnight_is_delivered_if_its_total_is_complete_and_not_replaced():
    total = {"board": care_factories.create_entry(), "extract": extract(), "days": 0, "is_complete": True}
    delivered = FortnightTotal.objects.create(fortnight=1, **total)
    FortnightTotal.objects.create(fortnight=2, **total | {"is_complete": False})
    FortnightTotal.objects.create(fortnight=3, replaced_by=extract(), **total)
    assert list(FortnightTotal.objects.delivered()) == [delivered]


def test_regional_exports_and_differences_leave_out_withdrawn_extracts():
    regional = extract(is_regional=True)
    disputed = extract(differences=[{}])
    extract(is_regional=True, differences=[{}], withdrawn_on=LONG_AGO)
    assert list(Extract.objects.regional()) == [regional]
    assert list(Extract.objects.with_differences()) == [disputed]


def test_extract_overlaps_the_periods_that_hold_one_of_its_days():
    extract(first_on=days_from_today(0), last_on=days_from_today(9))
    days = {offset: days_from_today(offset) for offset in (-1, 0, 9, 10)}
    assert [offset for offset, day in days.items() if Extract.objects.overlapping(day, day)] == [0, 9]
