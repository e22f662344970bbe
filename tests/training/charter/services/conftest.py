"""Charters in each state, whose PDF is not drawn."""

import pytest

from association.people.services.staff import grant_role
from cms.backoffice.roles import Role
from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture
from tests.training.factories import complete_charter, create_course, create_funder, publish_with_charter
from training.charter.services import approval
from training.charter.services.content import latest_charter


@shared_fixture
def manager():
    """The training manager who prepares the charters."""
    user = UserFactory(email="gestion@reseau.invalid", first_name="Inès", last_name="Morel")
    grant_role(user=user, role=Role.TRAINING_MANAGER, by=None)
    return user


@shared_fixture
def draft(manager):
    """The empty charter of a course with one speaker."""
    return latest_charter(create_course())


@shared_fixture
def submitted(manager):
    """A charter that awaits its signature: a company gives 1,000 € of 10,000 €."""
    return complete_charter(create_course(), payers=[create_funder()], by=manager)


@shared_fixture
def published(manager):
    """The same charter, signed and online."""
    return publish_with_charter(create_course(), payers=[create_funder()], by=manager)


@pytest.fixture(autouse=True)
def _charters_are_not_drawn(monkeypatch):
    monkeypatch.setattr(approval, "charter_pdf", lambda content, checksum: b"%PDF")
