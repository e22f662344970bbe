"""A group of two people and its convened meeting, stored without a site or an e-mail."""

from tests import factories
from tests.association.groups.factories import create_invitee, create_meeting, create_role
from tests.association.groups.helpers import in_days
from tests.shared_fixtures import shared_fixture


@shared_fixture
def anne():
    return factories.create_person(last_name="Abel", email="anne@chu.invalid", user=factories.UserFactory())


@shared_fixture
def marc(anne):
    return factories.create_person(last_name="Petit", email="marc@chu.invalid", user=factories.UserFactory())


@shared_fixture
def group(anne, marc):
    """Anne leads it, and Marc is a member."""
    new_group = factories.create_working_group()
    create_role(new_group, marc)
    create_role(new_group, anne, "lead")
    return new_group


@shared_fixture
def meeting(group, anne, marc):
    convened = create_meeting(group, in_days(10), "convened", mode="on_site", place="Salle Garonne")
    create_invitee(convened, anne, role="lead")
    create_invitee(convened, marc)
    return convened
