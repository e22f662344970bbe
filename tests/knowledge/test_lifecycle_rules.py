"""Tests of the pure rules on a guideline's states, dates and required content."""

from datetime import date, timedelta

from hypothesis import assume, given
from hypothesis import strategies as st

from knowledge.guidelines.rules import (
    TRANSITION_TABLE,
    ContentSummary,
    GuidelineAction,
    PublicStatus,
    State,
    ValidationRequirement,
    get_latest_review_date,
    get_public_status,
    get_unmet_requirements,
    is_overdue,
    is_transition_allowed,
    is_valid_review_date,
    next_state,
)

DAYS = st.dates(date(1990, 1, 1), date(2090, 12, 31))
ACTIONS = st.lists(st.sampled_from(GuidelineAction), max_size=40)


@given(ACTIONS)
def test_publication_requires_two_reviews_and_validation(actions):
    """In any sequence of actions, each publication follows its own reviews and its own validation."""
    state = State.DRAFTING
    published = False
    applied = []
    for action in actions:
        new_state = next_state(state, action, published=published)
        assert (new_state is not None) == is_transition_allowed(state, action, published=published)
        if new_state is None:
            continue
        applied.append(action)
        if action == GuidelineAction.PUBLISH:
            last_redraft = max(
                (
                    index
                    for index, applied_action in enumerate(applied)
                    if applied_action in (GuidelineAction.SEND_BACK, GuidelineAction.REVISE)
                ),
                default=-1,
            )
            assert applied[last_redraft + 1 :][-4:] == [
                GuidelineAction.SUBMIT,
                GuidelineAction.PASS,
                GuidelineAction.VALIDATE,
                GuidelineAction.PUBLISH,
            ]
            published = True
            applied = []
        state = new_state


@given(ACTIONS)
def test_published_guideline_never_returns_to_first_draft(actions):
    state = State.DRAFTING
    published = False
    for action in actions:
        new_state = next_state(state, action, published=published)
        if new_state is None:
            continue
        published = published or action in (GuidelineAction.PUBLISH, GuidelineAction.PUBLISH_PDF)
        state = new_state
        assert not (published and state == State.DRAFTING)
        assert state not in (State.PUBLISHED, State.UNDER_REVISION, State.WITHDRAWN) or published


@given(st.sampled_from(State), st.booleans())
def test_every_state_has_an_outgoing_transition(state, published):
    assume(published or state not in (State.PUBLISHED, State.UNDER_REVISION, State.WITHDRAWN))
    assert any(next_state(state, action, published=published) for action in GuidelineAction)


def test_transition_table_covers_every_action():
    assert set(TRANSITION_TABLE) == set(GuidelineAction)


def test_only_published_guideline_can_be_withdrawn():
    assert next_state(State.DRAFTING, GuidelineAction.WITHDRAW, published=False) is None
    assert next_state(State.VALIDATED, GuidelineAction.WITHDRAW, published=True) == State.WITHDRAWN


@given(DAYS)
def test_maximum_review_interval_is_exactly_twenty_four_months(day):
    due = get_latest_review_date(day)
    assert (due.year, due.month) == (day.year + 2, day.month)
    assert due.day == day.day or (day.month, day.day, due.day) == (2, 29, 28)
    assert is_valid_review_date(day, due)
    assert not is_valid_review_date(day, due + timedelta(days=1))
    assert not is_valid_review_date(day, day)


def test_guideline_is_overdue_two_years_and_one_day_after_validation():
    due = get_latest_review_date(date(2024, 11, 22))
    assert due == date(2026, 11, 22)
    assert not is_overdue(due, date(2026, 11, 22))
    assert is_overdue(due, date(2026, 11, 23))
    public_status = get_public_status(
        State.PUBLISHED, withdrawn_on=None, review_due=due, on=date(2026, 11, 23)
    )
    assert public_status == PublicStatus.OVERDUE


@given(st.sampled_from(State), st.none() | DAYS, DAYS, DAYS)
def test_withdrawn_status_takes_precedence_over_overdue(state, withdrawn, due, on):
    public_status = get_public_status(state, withdrawn_on=withdrawn, review_due=due, on=on)
    assert (public_status == PublicStatus.WITHDRAWN) == (withdrawn is not None)
    assert (public_status == PublicStatus.OVERDUE) == (withdrawn is None and on > due)


WHOLE = ContentSummary(
    derivation="adapted",
    source_text=True,
    text=True,
    levels=("national",),
    method=True,
    trees=(("Bilan", "Si A"),),
    declarations=(("Anne", "valid"), ("Marc", "expiring")),
)


def test_complete_guideline_has_no_missing_content():
    assert get_unmet_requirements(WHOLE) == []


CONTENTS = st.builds(
    ContentSummary,
    derivation=st.sampled_from(["", "adopted", "adapted", "interregional", "regional"]),
    source_text=st.booleans(),
    text=st.booleans(),
    levels=st.lists(st.sampled_from(["national", "international", "article"]), max_size=3).map(tuple),
    method=st.booleans(),
    trees=st.lists(st.tuples(st.just("Arbre"), st.sampled_from(["", " ", "Si A"])), max_size=3).map(tuple),
    declarations=st.lists(
        st.tuples(st.just("X"), st.sampled_from(["valid", "expiring", "expired", "missing"])), max_size=3
    ).map(tuple),
)


@given(CONTENTS)
def test_each_missing_item_is_reported_once_per_occurrence(content):
    unmet = [item.requirement for item in get_unmet_requirements(content)]
    valid_count = sum(status in ("valid", "expiring") for _, status in content.declarations)
    assert unmet.count(ValidationRequirement.DECLARATION) == len(content.declarations) - valid_count
    assert unmet.count(ValidationRequirement.TREE_TEXT) == sum(not text.strip() for _, text in content.trees)
    assert (ValidationRequirement.AUTHORS in unmet) == (not content.declarations)
    assert (ValidationRequirement.SOURCE in unmet) == (
        not {"national", "international"} & set(content.levels)
    )
    assert (ValidationRequirement.METHOD in unmet) == (not content.method)
    assert (ValidationRequirement.SOURCE_TEXT in unmet) == (
        content.derivation not in ("", "regional") and not content.source_text
    )


def test_guideline_is_in_force_only_while_no_revision_is_open():
    day = date(2026, 3, 2)
    assert get_public_status(State.PUBLISHED, withdrawn_on=None, review_due=day, on=day) == "en-vigueur"
    assert get_public_status(State.VALIDATED, withdrawn_on=None, review_due=None, on=day) == "en-revision"
