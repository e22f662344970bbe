"""Fixtures for the sample data and its visitors."""

import pytest
from django.core.cache import cache

from cms.backoffice.roles import Role
from tests.factories import UserFactory
from tests.project.sample_data import site as site_data
from tests.project.visitors import Visitor
from tests.shared_fixtures import shared_fixture


@shared_fixture
def sample_data():
    site_data.populate()
    cache.clear()


@pytest.fixture
def visitors(sample_data, create_staff_user):
    """Return one visitor of each kind, in the column order of permissions.tsv."""
    return [
        Visitor("anonymous"),
        Visitor("signed_in", UserFactory()),
        *[Visitor(role.value, create_staff_user(role)) for role in Role],
        Visitor("superuser", UserFactory(is_superuser=True)),
    ]
