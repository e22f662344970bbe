"""Tests of the search for the organisations that an application may refer to."""

import pytest

from association.membership.joining.services import similar_organisations as similar
from association.membership.models import Application
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db
ELSEWHERE = {"city": "Albi", "postcode": "81000"}


def create(name, **fields):
    return OrganisationFactory(name=name, display_name=name, **fields)


def build_application(**fields):
    return Application(**{"name": "Clinique du Parc", "city": "Toulouse", "postcode": "31000"} | fields)


def test_selected_organisation_comes_first_then_the_same_number_then_the_similar_names():
    namesake = create("Clinique du Parc", postcode="31100")
    numbered = create("Les Mimosas", finess="810000331", **ELSEWHERE)
    selected = create("Les Tilleuls", **ELSEWHERE)
    create("Institut Bergonié")
    application = build_application(finess=numbered.finess, organisation=selected)
    matches = similar.find_similar_organisations(application)
    assert [match.organisation for match in matches] == [selected, numbered, namesake]
    assert (matches[1].score, matches[1].reasons) == (100, ("same_number",))
    assert similar.get_selected_organisation_if_similar(application) is None


@pytest.mark.parametrize(("name", "postcode"), [("ICO", "31000"), ("Iris", "31100")])
def test_namesake_is_found_by_its_postcode_or_by_a_word_and_is_proposed_only_if_it_was_selected(
    name, postcode
):
    known = create(name, postcode=postcode)
    application = build_application(name=name)
    assert [match.organisation for match in similar.find_similar_organisations(application)] == [known]
    application.organisation = known
    assert similar.get_selected_organisation_if_similar(application) == known
