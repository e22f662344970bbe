"""Tests of the search for the people that an application names."""

import pytest

from association.membership.joining.services.applicant_representatives import find_matching_people
from tests.factories import create_person

pytestmark = pytest.mark.django_db


def test_people_match_by_their_name_or_by_their_address():
    expected = {
        create_person(first_name="Paul", last_name="Roux"),
        create_person(email="paul@essais.invalid"),
    }
    create_person()
    assert set(find_matching_people("paul", "ROUX", "paul@essais.invalid")) == expected
    assert not find_matching_people("", "", "paul@essais.invalid")
