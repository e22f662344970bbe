import pytest
import time_machine

from tests.care import factories as care_factories
from tests.public_site import make_site, make_territory
from tests.shared_fixtures import shared_fixture


@pytest.fixture
def clock():
    """Time set to Monday 1 March 2027 at 09:00. Use clock.move_to() to change it."""
    with time_machine.travel(
        care_factories.local_datetime(2027, 3, 1, 9).timestamp(), tick=False
    ) as traveller:
        yield traveller


@shared_fixture
def site():
    new_site = make_site()
    make_territory()
    care_factories.create_pages(new_site.home)
    return new_site
