"""The text search of back-office lists."""

import pytest

from association.people.models import Affiliation
from cms.backoffice.search import search_words
from tests import factories


@pytest.mark.django_db
@pytest.mark.parametrize(("text", "number"), [("Anne-Marie d’Arc", 1), ("Anne-Laure", 0), ("%", 0)])
def test_punctuated_name_matches_a_normalised_column_searched_with_other_fields(text, number):
    person = factories.create_person(first_name="Anne-Marie", last_name="d’Arc")
    factories.create_affiliation(person, factories.OrganisationFactory())
    fields = ["person__search_text", "function"]
    assert search_words(Affiliation.objects.all(), fields, text).count() == number
