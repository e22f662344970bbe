"""Fixtures for duplicate records, their merge and their PossibleDuplicate."""

import pytest
from django.contrib.contenttypes.models import ContentType

from association.merging.models import PossibleDuplicate
from association.merging.services.merging import merge
from cms.backoffice.roles import Role
from tests import factories


@pytest.fixture
def backoffice_client(staff_client):
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)


@pytest.fixture
def duplicate_people():
    """Return two records of the same person; the first has the accented spelling."""
    return (
        factories.create_person(first_name="Éva", last_name="Durand", email="eva@chu.invalid"),
        factories.create_person(first_name="EVA", last_name="DURAND", email="eva@exemple.invalid"),
    )


@pytest.fixture
def completed_merge(duplicate_people):
    """Merge the second duplicate into the first and return the Merge."""
    survivor, absorbed = duplicate_people
    return merge(model="people.Person", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)


@pytest.fixture
def create_possible_duplicate():
    """Return a function that creates a PossibleDuplicate for two records."""

    def make(first, second, **fields):
        first_id, second_id = sorted((first.pk, second.pk))
        values = {"score": 85, "reasons": ["same_name", "same_organisation"]} | fields
        content_type = ContentType.objects.get_for_model(type(first))
        return PossibleDuplicate.objects.create(
            content_type=content_type, first_id=first_id, second_id=second_id, **values
        )

    return make
