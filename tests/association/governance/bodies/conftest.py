"""The bodies and colleges on which most tests of seats and rules act."""

from tests.association.governance.factories import create_bodies, create_college
from tests.shared_fixtures import shared_fixture


@shared_fixture
def bodies():
    """The three default bodies by kind, in a network that has the college « Hôpitaux »."""
    create_college("Hôpitaux")
    return create_bodies()


@shared_fixture
def board(bodies):
    return bodies["board"]
