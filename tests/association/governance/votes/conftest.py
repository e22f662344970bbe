"""The assembly in session on which most tests of votes act."""

from tests import factories
from tests.association.governance.votes import scenes
from tests.shared_fixtures import shared_fixture


@shared_fixture
def meeting():
    return scenes.create_assembly()


@shared_fixture
def members(meeting):
    """The roll: Adam (in the chair), Blanc, Castan and Dumas for « Hôpitaux », then Even and Faure."""
    return scenes.get_roll(meeting)


@shared_fixture
def secretary(members):
    return factories.UserFactory()
