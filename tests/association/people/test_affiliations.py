"""Tests that dated affiliations stay consistent, in whatever order they are recorded."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.people.models import Affiliation
from association.people.services import affiliations
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.examples import few_examples

pytestmark = pytest.mark.django_db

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


def test_changing_function_keeps_previous_affiliation():
    affiliation = factories.create_affiliation(function="Interne", start_on=DAY, main=True)
    affiliations.change_affiliation(affiliation=affiliation, on=DAY + timedelta(days=10), function="Chef")
    assert list(Affiliation.objects.order_by("start_on").values_list("function", "main")) == [
        ("Interne", True),
        ("Chef", True),
    ]


def test_change_on_first_day_is_a_correction():
    affiliation = factories.create_affiliation(function="Interme", start_on=DAY)
    affiliations.change_affiliation(affiliation=affiliation, on=DAY, function="Interne")
    assert Affiliation.objects.get().function == "Interne"


def test_an_affiliation_does_not_end_before_it_starts():
    affiliation = factories.create_affiliation(start_on=DAY)
    with pytest.raises(BusinessRuleError, match="commence le 01/01/2025"):
        affiliations.end_affiliation(affiliation=affiliation, on=DAY)
