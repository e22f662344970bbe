"""Fixtures for membership tests: a signed-in administrator and an anonymous applicant."""

import pytest
from django.core.cache import cache
from django.test import Client

from cms.backoffice.roles import Role
from tests import factories
from tests.association.finance.fixtures import blank_invoices  # noqa: F401
from tests.shared_fixtures import shared_fixture


@pytest.fixture
def backoffice_client(staff_client):
    """Return a client signed in as a membership administrator."""
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)


@pytest.fixture
def anonymous_client():
    """Return an anonymous client."""
    return Client()


@shared_fixture
def application_setup():
    """Create the founding texts that applicants accept, and clear the rate-limit cache."""
    cache.clear()
    return factories.create_founding_texts()
