import pytest


@pytest.fixture(autouse=True)
def _database(db):
    """Every service here reads the database."""
