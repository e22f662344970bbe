"""The texts to read, on which the tests of the core are played."""

from datetime import timedelta

from cms.core.dated import today
from cms.requests.kinds import get_kind
from steering.acknowledgements.services import open_acknowledgement_round
from steering.models import Acknowledgement
from tests import factories

KIND = get_kind(Acknowledgement)
DAY = timedelta(days=1)


def add_reader(group, name):
    return factories.create_group_role(group, factories.create_person(email=f"{name}@chu.invalid"))


def open_round(group, days=5, version="1"):
    text = factories.FoundingTextFactory(version=version)
    return open_acknowledgement_round(text=text, audience="groupe", group=group, due_on=today() + days * DAY)


def get_request(campaign, name):
    return KIND.get_requests(campaign).get(person__emails__address=f"{name}@chu.invalid")
