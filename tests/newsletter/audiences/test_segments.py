"""Tests that a segment's SQL query agrees with a plain evaluation of its conditions."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.organisations.models import Department
from association.people.models import Person, Profession, Specialty
from cms.core.errors import BusinessRuleError
from newsletter.audiences.criteria import (
    CRITERIA_BY_CODE,
    build_segment_filter,
    check_segments,
    get_criteria_values,
)
from newsletter.audiences.models import Segment
from newsletter.audiences.rules import (
    build_condition_tree,
    evaluate_tree,
    get_matching_conditions,
    matches_tree,
)
from newsletter.audiences.services.recipients import get_candidates
from tests import factories
from tests.examples import few_examples
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
LEAVES = ("profession", "specialty", "department", "college", "organisation", "group", "group_role")


@shared_fixture
def criterion_values():
    """Create eight people with varied professions, posts and groups, and return {criterion: values}."""
    professions = list(Profession.objects.all()[:3])
    specialties = list(Specialty.objects.all()[:3])
    departments = list(Department.objects.all()[:2])
    members = [
        factories.create_member(factories.OrganisationFactory(department=department)).organisation
        for department in (*departments, None)
    ]
    site = factories.OrganisationFactory(kind="site", parent=members[0], department=departments[1])
    groups = [factories.create_working_group(name=name) for name in ("Thorax", "Sein")]
    for number in range(8):
        person = factories.create_person()
        person.professions.set(professions[: number % 3])
        person.specialties.set(specialties[number % 4 :])
        if number % 4 != 3:
            end = date(2023, 1, 1) if number == 6 else None
            organisation = (*members, site)[number % 4]
            factories.create_affiliation(person, organisation, end_on=end)
        if number % 2:
            factories.create_group_role(
                groups[number % 4 // 2], person, ("member", "lead", "guest")[number % 3]
            )
    return {code: [value for value, _ in CRITERIA_BY_CODE[code].choices()][:4] for code in LEAVES}


def trees(values):
    """Return a Hypothesis strategy for small condition trees over `values`."""
    leaves = st.one_of(
        [
            st.builds(dict, **{"is": st.just(code), "of": st.lists(st.sampled_from(choices), max_size=2)})
            for code, choices in values.items()
            if choices
        ]
    )
    return st.recursive(
        leaves,
        lambda inner: (
            st.builds(lambda parts: {"all": parts}, st.lists(inner, max_size=3))
            | st.builds(lambda parts: {"any": parts}, st.lists(inner, max_size=3))
            | st.builds(lambda part: {"not": part}, inner)
        ),
        max_leaves=6,
    )


@few_examples
@given(data=st.data())
def test_query_matches_plain_evaluation(criterion_values, data):
    tree = data.draw(trees(criterion_values))
    facts = get_criteria_values(Person.objects.values("pk"))
    expected = {person.pk for person in Person.objects.all() if matches_tree(tree, facts[person.pk])}
    assert set(Person.objects.filter(build_segment_filter(tree)).values_list("pk", flat=True)) == expected


def line(join, code, *values):
    return {"join": join, "is": code, "of": list(values)}


ONCOLOGISTS = line("and", "specialty", "onco", "radio")
GARD = line("and", "department", "30")


@pytest.mark.parametrize(
    ("lines", "facts", "named"),
    [
        ([], {}, False),
        ([ONCOLOGISTS, GARD], {"specialty": {"onco"}, "department": {"30"}}, True),
        ([ONCOLOGISTS, GARD], {"specialty": {"onco"}, "department": {"31"}}, False),
        ([ONCOLOGISTS, GARD, line("or", "group", "thorax")], {"group": {"thorax"}}, True),
        ([ONCOLOGISTS, line("except", "department", "30")], {"specialty": {"onco"}}, True),
        (
            [ONCOLOGISTS, line("except", "department", "30")],
            {"specialty": {"onco"}, "department": {"30"}},
            False,
        ),
        ([line("except", "department", "30")], {"department": {"31"}}, True),
    ],
)
def test_conditions_are_evaluated_top_down(lines, facts, named):
    assert matches_tree(build_condition_tree(lines), facts) is named


def test_inclusion_reason_uses_values_of_person():
    lines = [ONCOLOGISTS, GARD, line("or", "group", "thorax"), line("except", "profession", "dir")]
    facts = {"specialty": {"radio", "x"}, "department": {"30"}, "profession": {"dir"}}
    assert get_matching_conditions(lines, facts) == [("specialty", ["radio"]), ("department", ["30"])]
    assert get_matching_conditions(lines, {"group": {"thorax"}}) == [("group", ["thorax"])]


def test_condition_tree_is_described_in_text():
    description = evaluate_tree(
        build_condition_tree([ONCOLOGISTS, GARD]),
        lambda code, values: code,
        match_all=" et ".join,
        match_any=" ou ".join,
        negate=lambda part: f"sauf ({part})",
    )
    assert description == "specialty et department et sauf ()"


def test_person_who_left_member_is_excluded_from_its_college(db):
    membership = factories.create_member()
    left = factories.create_person()
    stayed = factories.create_person()
    factories.create_affiliation(left, membership.organisation, end_on=date(2023, 1, 1))
    factories.create_affiliation(stayed, membership.organisation)
    college = str(membership.college_periods.get().college_id)
    selected = Person.objects.filter(build_segment_filter({"is": "college", "of": [college]}))
    assert list(selected) == [stayed]
    assert set(get_criteria_values(Person.objects.values("pk"), ["college"])) == {stayed.pk}


def test_segment_with_many_conditions_runs_one_query(criterion_values, django_assert_num_queries):
    tree = build_condition_tree(
        [line("and", code, *values) for code, values in criterion_values.items() if values]
    )
    with django_assert_num_queries(1):
        list(Person.objects.filter(build_segment_filter(tree)))


def test_segment_that_excludes_a_deleted_group_selects_nobody_and_says_why():
    group = factories.create_working_group()
    nurse = Profession.objects.first()
    factories.create_person(email="eva@chu.invalid").professions.add(nurse)
    lines = [
        {"join": "and", "is": "profession", "of": [str(nurse.pk)]},
        {"join": "except", "is": "group", "of": [str(group.pk)]},
    ]
    segment = Segment(name="Hors groupe", lines=lines)
    assert len(get_candidates(None, segment)) == 1
    group.delete()
    assert get_candidates(None, segment) == []
    with pytest.raises(BusinessRuleError, match=r"Hors groupe.*Groupe de travail.*supprimée"):
        check_segments([segment])
