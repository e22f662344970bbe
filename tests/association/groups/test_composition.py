"""Tests of group composition figures: each person counts once on any date."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.groups.figures.composition import get_composition, get_member_roles
from association.groups.models import GroupRole, WorkingGroup
from association.groups.rules.composition import (
    FACILITY_TYPE_LABELS,
    GENDER_LABELS,
    SPECIALTY_FAMILY_LABELS,
    MemberProfile,
    build_breakdowns,
    compute_percentages,
    get_specialty_family,
)
from tests import factories
from tests.association.groups.factories import (
    Role,
    create_group,
    create_organisation,
    create_professional,
    create_role,
)
from tests.examples import few_examples

names = st.sampled_from(["", "Gers", "Lot", "Tarn"])
participants = st.lists(
    st.builds(
        MemberProfile,
        family=st.sampled_from(list(SPECIALTY_FAMILY_LABELS)),
        facility=st.sampled_from(list(FACILITY_TYPE_LABELS)),
        department=names,
        profession=names,
        gender=st.sampled_from(list(GENDER_LABELS)),
    )
)


@given(participants)
def test_each_breakdown_sums_to_the_number_of_people_and_to_a_hundred(people):
    for breakdown in build_breakdowns(people):
        assert breakdown.total == len(people)
        base = sum(part.count for part in breakdown.parts if part.percent is not None)
        assert sum(part.percent or 0 for part in breakdown.parts) == (100 if base else 0)
        assert base == len(people) or breakdown.key == "facility"


@given(st.lists(st.integers(0, 100_000), min_size=1))
def test_rounded_share_is_within_one_point(counts):
    percents = compute_percentages(counts)
    total = sum(counts)
    assert sum(percents) == (100 if total else 0)
    for count, percent in zip(counts, percents, strict=True):
        assert not total or abs(count * 100 / total - percent) < 1


def test_percentages_are_rounded_for_a_known_example():
    assert compute_percentages([114, 146, 50, 45]) == [32, 41, 14, 13]


def test_facility_percentages_exclude_people_outside_any_facility():
    places = ["chu"] * 3 + ["clcc"] + ["outside"] * 2 + ["unknown"]
    people = [MemberProfile("medical", place, "", "", "f") for place in places]
    facilities = build_breakdowns(people)[1]
    shares = {part.label: (part.count, part.percent) for part in facilities.parts if part.count}
    assert shares == {
        "CHU": (3, 75),
        "CLCC": (1, 25),
        "Hors établissement": (2, None),
        "Sans organisation connue": (1, None),
    }
    assert facilities.total == 7


@pytest.mark.parametrize(
    ("known", "family"),
    [
        ({"professions": {"10"}, "families": {"surgical"}}, "surgical"),
        ({"professions": {"10"}, "families": {"medical", "oncology"}}, "oncology"),
        ({"professions": {"10"}, "families": set()}, "unknown"),
        ({"professions": set(), "families": {"imaging"}}, "imaging"),
        ({"professions": {"60"}, "families": set()}, "others"),
        ({"professions": {"21"}, "families": {"pharmacy"}}, "others"),
        ({"professions": {"10", "21"}, "families": {"medical"}}, "medical"),
        ({"professions": {"60"}, "families": set(), "palliative_care": True}, "palliative"),
        ({"professions": {"10"}, "families": {"oncology"}, "palliative_care": True}, "palliative"),
    ],
)
def test_each_person_gets_one_specialty_family(known, family):
    assert get_specialty_family(**{"palliative_care": False} | known) == family


def counts(composition, key):
    return {part.label: part.count for part in composition.get_breakdown(key).parts if part.count}


@pytest.mark.django_db
def test_person_with_several_groups_and_roles_counts_once():
    thorax = create_group()
    support = create_group("Soins de support", kind="transversal")
    surgeon = create_professional(profession="10", specialty="SM11", gender="f")
    for working_group, role_kind in ((thorax, Role.LEAD), (thorax, Role.EXPERT), (support, Role.MEMBER)):
        create_role(working_group, surgeon, role_kind)
    nurse = create_professional(profession="60", palliative_care=True)
    create_role(support, nurse)
    create_role(support, role=Role.GUEST)
    composition = get_composition()
    assert composition.total == 2
    assert counts(composition, "family") == {"Spécialités chirurgicales": 1, "Soins palliatifs": 1}
    assert counts(composition, "profession") == {"Médecin": 1, "Infirmier": 1}
    assert counts(composition, "gender") == {"Femmes": 1, "Non renseigné": 1}
    assert get_composition(WorkingGroup.objects.filter(pk=thorax.pk)).total == 1
    assert get_composition(WorkingGroup.objects.filter(kind="transversal")).total == 2
    assert {row.name: row.member_count for row in WorkingGroup.objects.with_member_count()} == {
        "Thorax": 1,
        "Soins de support": 2,
    }


@pytest.mark.django_db
def test_workplace_is_role_organisation_or_main_post_on_date():
    thorax = create_group()
    chu = create_organisation("chu")
    clinic = create_organisation("clinique")
    site = factories.OrganisationFactory(kind="site", parent=chu)
    moved = factories.create_person()
    with_role_organisation = factories.create_person()
    unaffiliated = factories.create_person()
    factories.create_affiliation(moved, chu, main=True, end_on=date(2024, 1, 1))
    factories.create_affiliation(moved, clinic, start_on=date(2024, 1, 1), main=True)
    factories.create_affiliation(with_role_organisation, clinic, main=True)
    create_role(thorax, moved)
    create_role(thorax, with_role_organisation, organisation=site)
    create_role(thorax, unaffiliated)
    assert counts(get_composition(on=date(2023, 12, 31)), "facility") == {
        "CHU": 2,
        "Sans organisation connue": 1,
    }
    assert counts(get_composition(on=date(2024, 1, 1)), "facility") == {
        "CHU": 1,
        "Établissements privés": 1,
        "Sans organisation connue": 1,
    }


@pytest.mark.django_db
def test_group_has_no_members_from_its_closing_day():
    closed = create_group(until=date(2024, 6, 1))
    create_role(closed)
    assert get_composition(on=date(2024, 5, 31)).total == 1
    assert get_composition(on=date(2024, 6, 1)).total == 0


days = st.dates(date(2023, 1, 1), date(2023, 3, 1))
stays = st.tuples(
    st.integers(0, 2), st.integers(0, 3), st.sampled_from(list(Role)), days, st.none() | st.integers(1, 40)
)


@pytest.mark.django_db
@few_examples
@given(st.lists(stays, max_size=12), st.lists(days, min_size=1, max_size=4))
def test_past_composition_matches_event_replay(stays, asked):
    """Replaying the start and end of every role up to a day gives the composition on that day."""
    GroupRole.objects.all().delete()
    WorkingGroup.objects.all().delete()
    groups = [create_group(f"Groupe {rank}") for rank in range(3)]
    people = [factories.create_person() for _ in range(4)]
    events = []
    periods_by_role = {}
    for rank, index, role_kind, start, length in stays:
        role_key = (rank, index, role_kind)
        end = start + timedelta(days=length) if length else None
        periods = periods_by_role.setdefault(role_key, [])
        if any(start < (until or date.max) and since < (end or date.max) for since, until in periods):
            continue  # The services refuse overlapping periods of the same role.
        periods.append((start, end))
        create_role(groups[rank], people[index], role_kind, start_on=start, end_on=end)
        events.append((start, 1, role_key))
        if end:
            events.append((end, 0, role_key))
    for day in asked:
        active = set()
        for when, enters, role_key in sorted(events):
            if when <= day:
                (active.add if enters else active.discard)(role_key)
        memberships = {(rank, index) for rank, index, role_kind in active if role_kind in Role.member_roles()}
        assert get_composition(on=day).total == len({index for _, index in memberships})
        roles = get_member_roles(on=day).values_list("group", "person")
        assert set(roles) == {(groups[rank].pk, people[index].pk) for rank, index in memberships}


def test_breakdowns_keep_empty_known_categories_and_put_the_unknown_last():
    profiles = [MemberProfile("oncology", "chu", department, "", "f") for department in ("", "", "Gard")]
    rows = {
        table.key: [(row.label, row.count) for row in table.parts] for table in build_breakdowns(profiles)
    }
    assert rows["gender"] == [("Femmes", 3), ("Hommes", 0)]
    assert rows["department"] == [("Gard", 1), ("Département non renseigné", 2)]
