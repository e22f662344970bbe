import pytest

from cms.backoffice.roles import Role
from tests.newsletter.conftest import newsletter as newsletter
from tests.newsletter.conftest import site as site
from tests.newsletter.own_servers import only_own_servers as only_own_servers


@pytest.fixture
def claire(site, create_staff_user):
    return create_staff_user(Role.NETWORK_ADMINISTRATOR, email="claire@reseau.invalid")


@pytest.fixture
def director_client(client, claire):
    client.force_login(claire)
    return client
