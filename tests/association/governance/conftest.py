"""Fixtures for the governance tests."""

import pytest

from cms.backoffice.roles import Role


@pytest.fixture
def secretary_client(staff_client):
    """A client signed in to the back office as governance secretary."""
    return staff_client(Role.GOVERNANCE_SECRETARY)
