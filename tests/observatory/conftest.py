import pytest
import time_machine

from cms.backoffice.roles import Role
from tests.care.making import at
from tests.observatory import making
from tests.public_site import make_site, make_territory
from tests.shared_fixtures import shared_fixture


@pytest.fixture
def clock():
    """Freeze time on Monday 1 March 2027 at 9:00: the fortnight NOW is final, the next two are not."""
    with time_machine.travel(at(2027, 3, 1, 9).timestamp(), tick=False) as traveller:
        yield traveller


@pytest.fixture
def site(observatory_site, clock):
    return observatory_site


@shared_fixture
def observatory_site():
    new_site = make_site()
    make_territory()
    making.page(new_site.home)
    return new_site


@pytest.fixture
def manager(site, client, staff):
    """Return a client signed in as the observatory manager, rachid@reseau.invalid."""
    client.force_login(staff(Role.OBSERVATORY_MANAGER, email="rachid@reseau.invalid"))
    return client
