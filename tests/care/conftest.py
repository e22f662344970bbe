import pytest
import time_machine

from tests.care import making
from tests.public_site import make_site, make_territory


@pytest.fixture
def clock():
    """Monday 1 March 2027, at nine; clock.move_to() goes elsewhere."""
    with time_machine.travel(making.at(2027, 3, 1, 9).timestamp(), tick=False) as traveller:
        yield traveller


@pytest.fixture
def site(db):
    made = make_site()
    make_territory()
    making.pages(made.home)
    return made
