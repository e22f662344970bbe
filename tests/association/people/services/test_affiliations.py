"""Tests that dated affiliations stay consistent, in whatever order they are recorded."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.people.models import Affiliation, Person
from association.people.services import affiliations
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.people.services.helpers import reload
from tests.association.row_factories import build_period, days_from_today, for_each_period
from tests.effects import record_effects
from tests.examples import few_examples
from tests.shared_fixtures import shared_fixture

DAY = date(2025, 1, 1)
ACTIONS = st.lists(
    st.tuples(
        st.sampled_from(["begin", "end", "change", "main"]),
        st.integers(0, 1),
        st.sampled_from(["Interne", "Chef"]),
        st.integers(0, 30),
        st.booleans(),
    ),
    max_size=12,
)


def apply_post_actions(person, hospitals, actions):
    for action, hospital_index, function, day, main in actions:
        on = DAY + timedelta(days=day)
        latest = (
            person.affiliations.filter(organisation=hospitals[hospital_index]).order_by("-start_on").first()
        )
        try:
            if action == "begin":
                affiliations.begin_affiliation(
                    person=person,
                    organisation=hospitals[hospital_index],
                    function=function,
                    start_on=on,
                    main=main,
                )
            elif latest and action == "end":
                affiliations.end_affiliation(affiliation=latest, on=on)
            elif latest and action == "change":
                affiliations.change_affiliation(affiliation=latest, on=on, function=function)
            elif latest:
                affiliations.set_main_affiliation(affiliation=latest)
        except BusinessRuleError:
            pass


@few_examples
@given(ACTIONS)
def test_affiliations_never_overlap_and_at_most_one_is_main(actions):
    person = factories.create_person()
    hospitals = [factories.OrganisationFactory(), factories.OrganisationFactory()]
    previous_rows = {}
    for action in actions:
        apply_post_actions(person, hospitals, [action])
        rows = {row.pk: (row.organisation_id, row.start_on) for row in person.affiliations.all()}
        assert previous_rows.items() <= rows.items(), "history was lost or rewritten"
        previous_rows = rows
    rows = list(person.affiliations.all())
    assert sum(row.main and row.end_on is None for row in rows) <= 1
    for day in range(35):
        on = DAY + timedelta(days=day)
        active = [(row.organisation_id, row.function) for row in rows if row.is_active(on)]
        assert len(active) == len(set(active)), on
        assert person.affiliations.active(on).count() == len(active)


@shared_fixture
def post(anne):
    """Anne's main post, as an intern for the last ten days."""
    return factories.create_affiliation(anne, function="Interne", main=True, **build_period(-10))


def begin(post, start=0, end=None, **values):
    defaults = {"person": post.person, "organisation": post.organisation, "function": "Chef"}
    return affiliations.begin_affiliation(**build_period(start, end), **defaults | values)


def get_main_posts():
    return set(Affiliation.objects.filter(main=True))


def test_first_lasting_post_becomes_the_main_one(post):
    post.end_on = days_from_today(0)
    post.save()
    factories.create_affiliation(post.person, post.organisation, function="Vacataire")

    with record_effects() as effects:
        begin(post, end=5, function="Remplaçante")
        lasting = begin(post)
        begin(post, function="Enseignante")

    assert get_main_posts() == {post, lasting}
    assert (effects.actions, effects.emails) == (["people.begin_affiliation"] * 3, [])


def test_new_main_post_replaces_the_current_one_only_if_it_lasts(post):
    temporary = begin(post, end=5, function="Remplaçante", main=True)
    assert get_main_posts() == {post, temporary}

    lasting = begin(post, main=True)
    assert get_main_posts() == {temporary, lasting}


def test_post_awaits_confirmation_only_if_the_person_added_it(florence, post):
    begin(post, user=florence)
    assert reload(post.person).to_confirm == ""

    begin(post, function="Enseignante", user=post.person.user)
    assert reload(post.person).to_confirm == Person.ToConfirm.WORK


def test_same_function_is_held_again_only_before_or_after_or_elsewhere(post):
    begin(post, 10, 20)

    for start, end in ((0, 11), (19, None)):
        with pytest.raises(BusinessRuleError, match="déjà enregistré"):
            begin(post, start, end)
    begin(post, 0, 10)
    begin(post, 20)
    begin(post, 10, 20, organisation=factories.OrganisationFactory())

    assert Affiliation.objects.filter(function="Chef").count() == 4


def test_post_must_last_a_day_and_end_by_the_departure(post):
    with pytest.raises(BusinessRuleError, match="doit être postérieure"):
        begin(post, end=0)

    Person.objects.update(departed_on=days_from_today(0))
    with pytest.raises(BusinessRuleError, match="ne participe plus"):
        begin(post, -5, 1)
    assert begin(post, -5, 0).pk


def test_post_is_ended_once_and_after_its_first_day(post):
    with pytest.raises(BusinessRuleError, match="commence le"):
        affiliations.end_affiliation(affiliation=post, on=post.start_on)

    with record_effects() as effects:
        affiliations.end_affiliation(affiliation=post, on=days_from_today(0))

    assert reload(post).end_on == days_from_today(0)
    assert (effects.actions, effects.emails) == (["people.end_affiliation"], [])
    with pytest.raises(BusinessRuleError, match="déjà terminé"):
        affiliations.end_affiliation(affiliation=post, on=days_from_today(0))


def test_change_of_function_ends_the_post_and_starts_its_successor(post):
    Affiliation.objects.update(service="Oncologie")
    on = days_from_today(0)

    with record_effects() as effects:
        affiliations.change_affiliation(affiliation=post, on=on, function="Chef")

    rows = Affiliation.objects.order_by("start_on").values_list("function", "service", "main", "end_on")
    assert list(rows) == [("Interne", "Oncologie", True, on), ("Chef", "Oncologie", True, None)]
    assert (effects.actions, effects.emails) == (["people.change_affiliation"], [])


def test_change_on_the_first_day_is_a_correction(post):
    with record_effects() as effects:
        affiliations.change_affiliation(affiliation=post, on=post.start_on, service="Oncologie")

    assert list(Affiliation.objects.values_list("function", "service")) == [("Interne", "Oncologie")]
    assert effects.actions == ["people.correct_affiliation"]


@pytest.mark.parametrize(
    ("day", "function", "refusal"),
    [(0, "Interne", "Rien ne change"), (5, "Cadre", "terminé"), (0, "Chef", "déjà"), (-10, "Chef", "déjà")],
)
def test_change_is_refused(post, day, function, refusal):
    Affiliation.objects.update(end_on=days_from_today(5))
    begin(post)

    with pytest.raises(BusinessRuleError, match=refusal):
        affiliations.change_affiliation(affiliation=post, on=days_from_today(day), function=function)


def test_only_a_lasting_post_is_made_the_main_one_and_past_ones_stay_as_they_were(post):
    past = begin(post, -90, -10, main=True)
    other = begin(post)

    with record_effects() as effects:
        affiliations.set_main_affiliation(affiliation=other)

    assert get_main_posts() == {past, other}
    assert (effects.actions, effects.emails) == (["people.main_affiliation"], [])
    with pytest.raises(BusinessRuleError, match="qui se termine"):
        affiliations.set_main_affiliation(affiliation=past)


def test_confirmation_dates_the_profile_and_the_posts_held_that_day(post):
    current = for_each_period(lambda **dates: factories.create_affiliation(post.person, **dates))
    factories.create_affiliation()

    with record_effects() as effects:
        affiliations.confirm_affiliations(person=post.person)

    assert reload(post.person).profile_confirmed_on == days_from_today(0)
    assert set(Affiliation.objects.filter(confirmed_on=days_from_today(0))) == {post, *current}
    assert (effects.actions, effects.emails) == (["people.confirm_profile"], [])


def test_confirmation_may_be_past_but_not_future(post):
    affiliations.confirm_affiliations(person=post.person, on=days_from_today(-3), how="phone")
    with pytest.raises(BusinessRuleError, match="dans le futur"):
        affiliations.confirm_affiliations(person=post.person, on=days_from_today(1))

    assert reload(post.person).profile_confirmed_on == days_from_today(-3)


def test_post_that_is_left_ends_or_is_deleted_if_it_has_not_started(post):
    coming = begin(post, 3)

    with record_effects() as effects:
        for row in (post, coming):
            affiliations.leave_affiliation(affiliation=row, on=days_from_today(3))

    assert list(Affiliation.objects.values_list("pk", "end_on")) == [(post.pk, days_from_today(3))]
    assert (effects.actions, effects.emails) == (["people.end_affiliation"] * 2, [])


def test_reopened_post_leaves_the_main_one_alone_and_needs_the_end_that_it_was_given(post):
    ended_on = days_from_today(-2)
    affiliations.end_affiliation(affiliation=post, on=ended_on)
    other = begin(post, organisation=factories.OrganisationFactory(), main=True)
    with pytest.raises(BusinessRuleError, match="a changé depuis"):
        affiliations.reopen_affiliation(affiliation=post, ended_on=days_from_today(-1), end_on=None)

    with record_effects() as effects:
        affiliations.reopen_affiliation(affiliation=post, ended_on=ended_on, end_on=None)

    assert (reload(post).end_on, get_main_posts()) == (None, {other})
    assert (effects.actions, effects.emails) == (["people.correct_affiliation"], [])


def test_post_is_taken_up_only_once_and_the_main_one_stays(post):
    values = {
        "person": post.person,
        "organisation": factories.OrganisationFactory(),
        "on": days_from_today(0),
    }

    with record_effects() as effects:
        first, second = (affiliations.take_up_post(**values, function=name) for name in ("Chef", ""))

    assert (first, reload(second).function, get_main_posts()) == (second, "Chef", {post})
    assert (effects.actions, effects.emails) == (["people.begin_affiliation"], [])
