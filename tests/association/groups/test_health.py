"""Tests of the warnings that flag groups needing attention."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.groups.figures.health import get_group_health
from association.groups.models import Action, Invitee, StatusPeriod
from association.groups.rules.health import (
    LEAD_RENEWAL_NOTICE,
    MAX_TIME_WITHOUT_MEETING,
    GroupHealthData,
    HealthWarningKind,
    get_health_warnings,
)
from association.people.models import Specialty
from tests import factories
from tests.association.groups.making import BEGUN, Role, group, invitee, meeting, role

TODAY = date(2025, 6, 2)

some_days = st.dates(date(2022, 1, 1), date(2027, 12, 31))


def healthy_data(**changes):
    return GroupHealthData(
        **{
            "is_suspended": False,
            "started_on": date(2022, 1, 1),
            "last_meeting_on": TODAY,
            "leads": [(BEGUN, None)],
        }
        | changes
    )


def sentences(facts):
    return [reason.sentence for reason in get_health_warnings(facts, TODAY)]


def test_healthy_group_has_no_warning():
    assert sentences(healthy_data()) == []


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"last_meeting_on": date(2024, 6, 2)}, ["Pas de réunion depuis le 02/06/2024"]),
        ({"last_meeting_on": date(2024, 6, 3)}, []),
        ({"last_meeting_on": None}, ["Aucune réunion tenue"]),
        ({"last_meeting_on": None, "started_on": date(2025, 1, 1)}, []),
        ({"leads": []}, ["Aucun animateur"]),
        ({"leads": [(BEGUN, date(2025, 3, 1))]}, ["Plus d’animateur depuis le 01/03/2025"]),
        ({"leads": [(BEGUN, date(2025, 7, 1))]}, ["Plus d’animateur à partir du 01/07/2025"]),
        ({"leads": [(BEGUN, date(2025, 7, 1)), (BEGUN, None)]}, []),
        ({"leads": [(BEGUN, date(2026, 7, 1))]}, []),
        ({"leads": [(BEGUN, date(2025, 7, 1)), (date(2025, 7, 1), None)]}, []),
        (
            {"leads": [(BEGUN, date(2025, 7, 1)), (date(2025, 7, 10), None)]},
            ["Plus d’animateur à partir du 01/07/2025, le suivant commence le 10/07/2025"],
        ),
        ({"leads": [(date(2025, 6, 10), None)]}, ["Pas d’animateur avant le 10/06/2025"]),
        ({"silent_members": ["Anne Roux"]}, ["1 membre inactif"]),
        ({"overdue_action_count": 2}, ["2 actions en retard"]),
        ({"missing_disciplines": ["Aucun radiologue"]}, ["Aucun radiologue"]),
        (
            {
                "is_suspended": True,
                "last_meeting_on": None,
                "leads": [],
                "missing_disciplines": ["Aucun radiologue"],
            },
            [],
        ),
        ({"is_suspended": True, "overdue_action_count": 1}, ["1 action en retard"]),
    ],
)
def test_warning_messages(changes, expected):
    assert sentences(healthy_data(**changes)) == expected


some_terms = st.tuples(some_days, st.none() | st.timedeltas(timedelta(days=1), timedelta(days=400))).map(
    lambda term: (term[0], term[1] and term[0] + term[1])
)


@given(last=st.none() | some_days, leads=st.lists(some_terms), on=some_days)
def test_group_is_healthy_only_if_it_met_and_has_continuous_lead(last, leads, on):
    kinds = {
        reason.kind for reason in get_health_warnings(healthy_data(last_meeting_on=last, leads=leads), on)
    }
    met_recently = (last or date(2022, 1, 1)) > on - MAX_TIME_WITHOUT_MEETING
    upcoming_days = [on + timedelta(days=number) for number in range(LEAD_RENEWAL_NOTICE.days + 1)]
    always_has_lead = all(
        any(start <= day and (end is None or day < end) for start, end in leads) for day in upcoming_days
    )
    assert (HealthWarningKind.MEETING not in kinds) == met_recently
    assert (HealthWarningKind.LEAD not in kinds) == always_has_lead


def of(name, on=TODAY):
    return next(row for row in get_group_health(on=on) if row.group.name == name)


def get_warning_sentences(name, on=TODAY):
    return [reason.sentence for reason in of(name, on).reasons]


@pytest.mark.django_db
def test_group_warnings_depend_on_the_date():
    thorax = group()
    lead = factories.person()
    role(thorax, lead, Role.LEAD, end_on=date(2025, 3, 1))
    meeting(thorax, date(2024, 3, 1))
    Action.objects.create(
        group=thorax,
        text="Relire le référentiel",
        owner=lead,
        due_on=date(2025, 5, 1),
        done_on=date(2025, 6, 10),
    )
    thorax.required_specialties.set(Specialty.objects.filter(code="SM11"))
    assert get_warning_sentences("Thorax") == [
        "Pas de réunion depuis le 01/03/2024",
        "Plus d’animateur depuis le 01/03/2025",
        "1 action en retard",
        "Aucun chirurgien thoracique",
    ]
    assert "1 action en retard" not in get_warning_sentences("Thorax", date(2025, 6, 10))
    assert get_warning_sentences("Thorax", date(2024, 4, 1)) == ["Aucun chirurgien thoracique"]


@pytest.mark.django_db
def test_lead_with_successor_raises_no_warning():
    thorax = group()
    meeting(thorax, date(2025, 5, 1))
    role(thorax, role=Role.LEAD, end_on=date(2025, 7, 1))
    assert get_warning_sentences("Thorax") == ["Plus d’animateur à partir du 01/07/2025"]
    role(thorax, role=Role.LEAD, start_on=date(2025, 7, 1))
    assert get_warning_sentences("Thorax") == []


@pytest.mark.django_db
def test_member_is_silent_after_three_meetings_unattended_and_unanswered():
    thorax = group()
    role(thorax, role=Role.LEAD)
    silent, answering, excused, former, newcomer = (factories.person(last_name=name) for name in (
        "Muet", "Répond", "Excusé", "Parti", "Nouveau"))  # fmt: skip
    for person in (silent, answering, excused, newcomer):
        role(thorax, person)
    role(thorax, former, end_on=date(2025, 5, 30))
    for month in (1, 2, 3, 4):
        past_meeting = meeting(thorax, date(2025, month, 1))
        invitee(past_meeting, silent, Invitee.Presence.ON_SITE if month == 1 else Invitee.Presence.ABSENT)
        invitee(past_meeting, answering, Invitee.Presence.ABSENT, "no" if month == 2 else "")
        invitee(past_meeting, excused, Invitee.Presence.EXCUSED if month == 4 else "")
        invitee(past_meeting, former, Invitee.Presence.ABSENT)
        if month == 4:
            invitee(past_meeting, newcomer, Invitee.Presence.ABSENT)
    (reason,) = of("Thorax").reasons
    assert reason.kind == HealthWarningKind.SILENT
    assert reason.names == ("Dominique Muet",)


@pytest.mark.django_db
def test_suspended_group_needs_no_meeting_and_closed_group_is_omitted():
    suspended = group("Sarcome", until=date(2025, 1, 1))
    StatusPeriod.objects.create(group=suspended, start_on=date(2025, 1, 1), status="suspended")
    group("Thyroïde", until=date(2025, 1, 1))
    assert [row.group.name for row in get_group_health(on=TODAY)] == ["Sarcome"]
    assert get_warning_sentences("Sarcome") == []
    assert get_warning_sentences("Sarcome", date(2024, 12, 31)) == ["Aucune réunion tenue", "Aucun animateur"]
