import pytest
import time_machine

from cms.backoffice.roles import Role
from tests.care.factories import local_datetime
from tests.observatory import factories as observatory_factories
from tests.public_site import make_site, make_territory
from tests.shared_fixtures import shared_fixture


@pytest.fixture
def clock():
    """Freeze time on Monday 1 March 2027 at 9:00: the fortnight NOW is final, the next two are not."""
    with time_machine.travel(local_datetime(2027, 3, 1, 9).timestamp(), tick=False) as traveller:
        yield traveller


@pytest.fixture
def site(observatory_site, clock):
    return observatory_site


@shared_fixture
def observatory_site():
    new_site = make_site()
    make_territory()
    observatory_factories.create_page(new_site.home)
    return new_site


@pytest.fixture
def manager_client(site, client, create_staff_user):
    """Return a client signed in as the observatory manager, rachid@reseau.invalid."""
    client.force_login(create_staff_user(Role.OBSERVATORY_MANAGER, email="rachid@reseau.invalid"))
    return client
