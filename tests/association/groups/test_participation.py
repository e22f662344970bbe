"""Tests of the participation report per person, organisation, group and year."""

from collections import defaultdict
from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.groups.figures.participation import (
    get_meeting_years,
    get_participation_rows,
    get_past_invitees,
)
from association.groups.models import GroupMeeting, Invitee, WorkingGroup
from tests import factories
from tests.association.groups.factories import (
    create_group,
    create_invitee,
    create_meeting,
    create_organisation,
    create_role,
)
from tests.examples import few_examples

pytestmark = pytest.mark.django_db

Presence = Invitee.Presence
Answer = Invitee.Answer


def report(level="detail", **filters):
    return list(get_participation_rows(get_past_invitees(**filters), level))


def only(rows):
    (row,) = rows
    return row


def test_detail_row_totals_one_person_over_a_year():
    thorax = create_group()
    surgeon = factories.create_person(last_name="Roux", first_name="Hélène")
    chu = create_organisation("chu")
    for day, presence, answer in (
        (date(2024, 1, 10), Presence.ON_SITE, Answer.ON_SITE),
        (date(2024, 4, 10), Presence.REMOTE, ""),
        (date(2024, 9, 10), Presence.EXCUSED, Answer.NO),
        (date(2024, 12, 10), Presence.ABSENT, ""),
    ):
        create_invitee(create_meeting(thorax, day), surgeon, presence, answer, organisation=chu)
    row = only(report())
    assert row["person_name"] == "Roux Hélène"
    assert (row["group_name"], row["year"]) == ("Thorax", 2024)
    assert row["organisation_name"] == chu.display_name
    expected = {"invited": 4, "answered": 2, "on_site": 1, "remote": 1, "excused": 1, "absent": 1}
    assert {name: row[name] for name in expected} == expected
    assert row["rate"] == 0.5


def test_former_member_counts_in_past_with_organisation_at_that_date():
    thorax = create_group()
    surgeon = factories.create_person()
    before = create_organisation("chu")
    after = create_organisation("clinique")
    create_role(thorax, surgeon, end_on=date(2024, 6, 1))
    create_invitee(create_meeting(thorax, date(2024, 5, 1)), surgeon, Presence.ON_SITE, organisation=before)
    factories.create_affiliation(surgeon, after, main=True)
    row = only(report())
    assert row["organisation_name"] == before.display_name


def test_only_meetings_held_up_to_report_date_count():
    thorax = create_group()
    surgeon = factories.create_person()
    for day, state in (
        (date(2024, 5, 1), "held"),
        (date(2024, 6, 1), "held"),
        (date(2024, 4, 1), "cancelled"),
    ):
        create_invitee(create_meeting(thorax, day, state), surgeon, Presence.ON_SITE)
    assert only(report())["invited"] == 2
    assert only(report(on=date(2024, 5, 1)))["invited"] == 1
    assert report(on=date(2024, 4, 30)) == []
    assert get_meeting_years() == [2024]


def test_uninvited_attendee_counts_and_unrecorded_attendance_has_no_rate():
    thorax = create_group()
    guest = factories.create_person()
    silent = factories.create_person()
    held = create_meeting(thorax, date(2024, 5, 1))
    create_invitee(held, guest, Presence.ON_SITE, invited=False)
    create_invitee(held, silent)
    rows = {row["person_pk"]: row for row in report("person")}
    assert (rows[guest.pk]["invited"], rows[guest.pk]["rate"]) == (0, 1)
    assert (rows[silent.pk]["invited"], rows[silent.pk]["rate"]) == (1, None)


def test_organisation_totals_include_its_sites():
    thorax = create_group()
    chu = create_organisation("chu")
    site = factories.OrganisationFactory(kind="site", parent=chu)
    held = create_meeting(thorax, date(2024, 5, 1))
    create_invitee(held, factories.create_person(), Presence.ON_SITE, organisation=site)
    create_invitee(held, factories.create_person(), Presence.ON_SITE, organisation=create_organisation("ch"))
    assert len(report(organisation=chu)) == 1


def test_late_new_years_eve_meeting_counts_in_its_start_year():
    thorax = create_group()
    held = create_meeting(thorax, date(2024, 12, 31))
    held.starts_at = held.starts_at.replace(hour=23, minute=30)
    held.ends_at = held.starts_at + timedelta(hours=1)
    held.save()
    create_invitee(held, factories.create_person(), Presence.REMOTE)
    assert only(report(year=2024))["year"] == 2024
    assert report(year=2025) == []


noted = st.tuples(
    st.integers(0, 3),
    st.integers(0, 2),
    st.sampled_from(["", *Presence.values]),
    st.sampled_from(["", *Answer.values]),
)


@few_examples
@given(st.lists(noted, max_size=12, unique_by=lambda entry: entry[:2]))
def test_report_matches_naive_count(lines):
    GroupMeeting.objects.all().delete()
    WorkingGroup.objects.all().delete()
    thorax = create_group()
    people = [factories.create_person() for _ in range(4)]
    meetings = [create_meeting(thorax, date(2022 + rank, 3, 1)) for rank in range(3)]
    counted = defaultdict(lambda: defaultdict(int))
    for index, meeting_index, presence, answer in lines:
        create_invitee(meetings[meeting_index], people[index], presence, answer)
        for key in ((people[index].pk, 2022 + meeting_index), (people[index].pk, None)):
            counted[key]["invited"] += 1
            counted[key]["answered"] += bool(answer)
            counted[key][presence or "blank"] += 1
    for level in ("detail", "person"):
        rows = report(level)
        keys = [key for key in counted if (key[1] is None) == (level == "person")]
        assert len(rows) == len(keys)
        for row in rows:
            expected = counted[row["person_pk"], row.get("year")]
            for name in ("invited", "answered", *Presence.values):
                assert row[name] == expected[name]
            present = expected["on_site"] + expected["remote"]
            recorded_count = expected["invited"] - expected["blank"]
            assert row["rate"] == (pytest.approx(present / recorded_count) if recorded_count else None)
