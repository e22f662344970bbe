"""Tests of the « Mesure de la fréquentation » section of the personal data page."""

import pytest

from cms.site.pages.legal.legal_pages import create_legal_pages
from cms.site.pages.models import NetworkSettings, PersonalDataPage

pytestmark = pytest.mark.django_db


@pytest.fixture
def privacy(site):
    """Publish and return the default personal data page of a new site."""
    NetworkSettings.objects.update(legal_page=None)
    create_legal_pages(site.home)
    page = PersonalDataPage.objects.get()
    page.save_revision().publish()
    return page


def get_page_text(client, page):
    return " ".join(client.get(page.url).text.split())


def test_section_explains_counting_and_opt_out(client, privacy):
    text = get_page_text(client, privacy)
    assert ">Mesure de la fréquentation</h2>" in text
    for expected_text in (
        "combien de fois chaque page est ouverte dans la journée",
        "combien de fois chaque document est téléchargé dans le mois",
        "même si la page provient d’un cache",
        "Ni cookie, ni identifiant, ni service extérieur.",
        "votre adresse IP tronquée et le nom de votre navigateur",
        "la clé est détruite à la fin du mois",
        "Do Not Track",
        "Global Privacy Control",
    ):
        assert expected_text in text, expected_text


def test_section_survives_text_edits(client, privacy):
    privacy.body = [("paragraph", "<p>Notre délégué répond à vos questions.</p>")]
    privacy.save_revision().publish()
    text = get_page_text(client, privacy)
    assert "Notre délégué répond" in text
    assert text.count(">Mesure de la fréquentation</h2>") == 1


def test_section_reflects_disabled_visitor_estimate(client, privacy, settings):
    settings.TRAFFIC_COUNTS_VISITORS = False
    text = get_page_text(client, privacy)
    assert "Ce site n’estime pas combien de personnes différentes le lisent" in text
    assert "combien de fois chaque page est ouverte" in text
    assert "tronquée" not in text
    assert "une clé secrète" not in text and "la clé est détruite" not in text
