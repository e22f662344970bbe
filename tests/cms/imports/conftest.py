"""Fixtures of the import tests."""

import pytest

from cms.backoffice.roles import Role
from tests.cms.imports.helpers import csv_bytes
from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture


@shared_fixture
def user():
    return UserFactory()


@pytest.fixture
def secretary_client(staff_client):
    """Return a client signed in as the membership administrator."""
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)


@pytest.fixture
def small_file():
    """Return a CSV of three organisations: one valid, one without a name and one without a kind."""
    return csv_bytes(
        [
            ["N° FINESS", "Raison sociale", "Nature", "Commune", "Code postal"],
            ["310781406", "CENTRE HOSPITALIER D'ESSAI", "Entité juridique", "TOULOUSE", "31000"],
            ["310781407", "", "Entité juridique", "ALBI", "81000"],
            ["", "AMIS DE L'ESSAI", "", "ALBI", "81000"],
        ]
    )
