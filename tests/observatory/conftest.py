import pytest
import time_machine

from cms.backoffice.roles import Role
from tests.care.making import at
from tests.observatory import making
from tests.public_site import make_site, make_territory


@pytest.fixture
def clock():
    """Monday 1 March 2027, at nine: the fortnight NOW is settled, the two after it are not."""
    with time_machine.travel(at(2027, 3, 1, 9).timestamp(), tick=False) as traveller:
        yield traveller


@pytest.fixture
def site(db, clock):
    made = make_site()
    make_territory()
    making.page(made.home)
    return made


@pytest.fixture
def manager(site, client, staff):
    """A client signed in as whoever keeps the observatory, rachid@reseau.invalid."""
    client.force_login(staff(Role.OBSERVATORY_MANAGER, email="rachid@reseau.invalid"))
    return client
