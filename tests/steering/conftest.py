import pytest

from cms.backoffice.roles import Role
from tests.newsletter.conftest import newsletter as newsletter
from tests.newsletter.conftest import site as site


@pytest.fixture
def claire(site, staff):
    return staff(Role.NETWORK_ADMINISTRATOR, email="claire@reseau.invalid")


@pytest.fixture
def director(client, claire):
    client.force_login(claire)
    return client
