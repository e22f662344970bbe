"""Fixtures for the test world and its visitors."""

import pytest
from django.core.cache import cache

from cms.backoffice.roles import Role
from tests.factories import UserFactory
from tests.project import world
from tests.project.visitors import Visitor
from tests.shared_fixtures import shared_fixture


@shared_fixture
def built_world():
    world.build()
    cache.clear()


@pytest.fixture
def visitors(built_world, staff):
    """Return one visitor of each kind, in the column order of permissions.tsv."""
    return [
        Visitor("anonymous"),
        Visitor("signed_in", UserFactory()),
        *[Visitor(role.value, staff(role)) for role in Role],
        Visitor("superuser", UserFactory(is_superuser=True)),
    ]
