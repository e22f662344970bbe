import pytest


@pytest.fixture
def person(site, client):
    """A professional signed in to Mon espace."""
    from tests import factories

    professional = factories.create_person(
        first_name="Anne", last_name="Martin", email="anne@chu.invalid", user=factories.UserFactory()
    )
    client.force_login(professional.user)
    return professional
