import pytest

from cms.backoffice.roles import Role


@pytest.fixture
def backoffice_client(staff_client):
    """Return a client signed in as a membership administrator."""
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
