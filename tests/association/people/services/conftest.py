import pytest

from tests.association.people.services.helpers import create_account_holder, create_staff
from tests.shared_fixtures import shared_fixture


@pytest.fixture(autouse=True)
def _database(db):
    """Every service here reads the database."""


@shared_fixture
def florence():
    """The network administrator."""
    return create_staff(email="florence@reseau.invalid", first_name="Florence", last_name="Delmas")


@shared_fixture
def anne():
    """A professional who has an account, at anne@chu.invalid."""
    return create_account_holder(first_name="Anne", last_name="Martin")
