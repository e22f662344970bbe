"""Tests of what a record tells of sentinels, alerts, submissions and lessons, and to whom."""

from datetime import timedelta

import pytest

from association.involvements.registry import Reading
from cms.backoffice.roles import Role
from cms.core.dated import today
from observatory.dashboard import severe_difficulties
from observatory.indicators.services import install_default_indicators
from observatory.involvements import EditionsDelivered
from observatory.models import (
    Collection,
    Difficulty,
    Edition,
    EditionDelivery,
    Indicator,
    Lesson,
    Sentinel,
)
from observatory.sentinels.services import open_cycle
from tests.care.factories import create_centre, create_facility
from tests.factories import create_person, now
from tests.observatory import factories
from tests.observatory.factories import create_cycle
from tests.records import read_held, read_open_line, read_thread

pytestmark = pytest.mark.django_db


@pytest.fixture
def manager(create_staff_user):
    return create_staff_user(Role.OBSERVATORY_MANAGER)


@pytest.fixture
def clinic():
    """A facility that reports a severe difficulty and a mild one."""
    sentinel = factories.create_sentinel()
    factories.answer_survey(open_cycle(), sentinel, chirurgie=3, domicile=1)
    return sentinel.organisation


def test_severe_difficulty_comes_first_for_those_who_may_read_it(clinic, manager, create_staff_user):
    Collection.objects.create(title="Données", year=2026, due_on=today()).submissions.create(
        organisation=clinic
    )
    assert read_open_line(clinic, manager) == ["Difficulté grave Chirurgie", "Données 2026 : à remplir"]
    assert len(read_thread(clinic, manager, "difficulty")) == 2
    assert "2 difficultés" in read_thread(clinic, manager, "sentinel_answer")[0]
    colleague = create_staff_user(Role.DIRECTORY_MANAGER)
    assert read_open_line(clinic, colleague) == read_thread(clinic, colleague, "difficulty") == []


@pytest.mark.parametrize("outcome", ["forwarded", "next survey"])
def test_difficulty_leaves_the_record_and_the_home_page_together(clinic, manager, outcome):
    assert severe_difficulties(manager).count == 1
    if outcome == "forwarded":
        Difficulty.objects.get(theme="chirurgie").forwardings.create(authority="ars", text="Bloc fermé")
    else:
        create_cycle(today() + timedelta(days=1))
    assert (severe_difficulties(manager).count, read_open_line(clinic, manager)) == (0, [])
    assert len(read_thread(clinic, manager, "difficulty")) == 2


def test_survey_is_open_on_the_record_until_it_is_answered(manager):
    sentinel = factories.create_sentinel()
    cycle = open_cycle()
    assert read_thread(sentinel.organisation, manager, "sentinel_answer") == []
    assert len(read_open_line(sentinel.organisation, manager)) == 1
    factories.answer_survey(cycle, sentinel)
    assert read_thread(sentinel.organisation, manager, "sentinel_request") == []


def test_sentinel_appointed_by_mistake_leaves_no_trace(manager):
    sentinel = factories.create_sentinel(create_facility("CH du Lac"))
    assert read_held(sentinel.person, manager, "sentinel")[0].startswith(
        "Sentinelle (correspondant) – CH du Lac"
    )
    Sentinel.objects.update(end_on=sentinel.start_on)
    assert read_thread(sentinel.person, manager, "sentinel") == []


def test_drop_in_activity_is_open_on_its_centre_until_explained(manager):
    centre = create_centre()
    alert = factories.create_alert(scope=f"3c-{centre.pk}")
    factories.create_alert(scope=f"3c-{centre.pk}1")
    assert len(read_open_line(centre, manager)) == 1
    alert.cause = "real"
    alert.save()
    assert read_open_line(centre, manager) == []
    assert read_thread(centre, manager, "activity_alert")[0].endswith("Baisse réelle")


@pytest.mark.parametrize(
    ("state", "is_closed", "is_open"),
    [
        ("to_fill", False, True),
        ("to_fill", True, False),
        ("submitted", True, True),
        ("validated", False, False),
    ],
)
def test_submission_is_open_while_somebody_must_act(manager, state, is_closed, is_open):
    centre = create_centre()
    closed_on = today() if is_closed else None
    collection = Collection.objects.create(title="Données", year=2026, due_on=today(), closed_on=closed_on)
    collection.submissions.create(
        organisation=centre, state=state, answered_at=None if state == "to_fill" else now()
    )
    assert bool(read_open_line(centre, manager)) == is_open
    assert len(read_thread(centre, manager, "submission")) == 1


def test_only_an_overdue_action_is_open(manager):
    person = create_person()
    yesterday = today() - timedelta(days=1)
    for title, due_on, done_on in (("A", yesterday, None), ("B", today(), None), ("C", yesterday, today())):
        Lesson.objects.create(title=title, action="Agir", responsible=person, due_on=due_on, done_on=done_on)
    assert read_open_line(person, manager) == ["Action en retard : A"]
    assert len(read_held(person, manager, "lesson")) == 2


def test_record_holds_the_corrected_values_of_its_last_year(manager):
    centre = create_centre()
    install_default_indicators()
    indicator = Indicator.objects.filter(unit="nombre").first()
    values = {"organisation": centre, "source": "Essai"}
    indicator.values.create(year=2024, numerator=5, **values)
    mistake = indicator.values.create(year=2025, numerator=60, **values)
    indicator.values.create(year=2025, numerator=6, corrects=mistake, **values)
    (held,) = read_held(centre, manager, "indicator_value")
    assert held.endswith("2025 : 6")


def test_delivery_whose_address_was_erased_names_no_recipient(manager):
    centre = create_centre()
    edition = Edition(year=2025, number=1, kind=Edition.Kind.DASHBOARD)
    delivery = EditionDelivery(edition=edition, organisation=centre, delivered_on=today())
    assert EditionsDelivered().describe(delivery, Reading(centre, manager)).text.endswith("»")
