"""Data access requests by people who are mentioned in private text."""

import pytest

from tests import factories
from tests.association.people.accounts.helpers import reauthenticate


@pytest.mark.parametrize("page", ["tout", "telecharger"])
def test_mention_is_reported_without_disclosing_text(client, site, page):
    outsider = factories.UserFactory(email="contact@labo.invalid")
    factories.OrganisationFactory(notes="Devis de contact@labo.invalid. Directeur en conflit avec la CME.")
    client.force_login(outsider)
    reauthenticate(client)
    content = client.get(f"/espace/donnees/{page}/").text
    assert "Texte qui vous mentionne" in content
    assert "conflit" not in content
