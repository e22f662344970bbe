import pytest
from django.test import Client

from cms.backoffice.roles import Role


@pytest.fixture
def backoffice_client(create_staff_user):
    """Return a client of its own, signed in as a membership administrator."""
    client = Client()
    client.force_login(create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))
    return client
