"""Tests of the default accessibility statement of a new site."""

import pytest

from cms.site.pages.legal.legal_pages import create_legal_pages
from cms.site.pages.models import NetworkSettings, NewsPage, StandardPage
from tests.public_site import add_news, create_image, publish

pytestmark = pytest.mark.django_db

OUTSIDE = ("video", {"title": "Le dépistage", "film": None, "captions": None, "poster": None,
                     "url": "https://videos.exemple.invalid/1", "transcript": ""})  # fmt: skip
TRANSCRIBED_VIDEO = ("video", OUTSIDE[1] | {"transcript": "<p>Une infirmière parle.</p>"})


@pytest.fixture
def draft(client, site):
    """Return a function that creates and publishes the statement, then returns its HTML."""

    def make():
        NetworkSettings.objects.update(legal_page=None)
        create_legal_pages(site.home)
        page = StandardPage.objects.get(slug="accessibilite")
        assert not page.live
        page.save_revision().publish()
        return " ".join(client.get(page.url).text.split()).replace("\xa0", " ")

    return make


def test_statement_lists_checked_and_untested_items(draft):
    statement = draft()
    assert "non conforme" in statement
    for expected in (
        "règles d’axe (WCAG 2.0 à 2.2, niveaux A et AA, bonnes pratiques)",
        "menu et lien d’évitement au clavier seul",
        "accessibilité selon Lighthouse",
        "validateur du W3C",
        "aucun essai avec un lecteur d’écran",
        "agrandissement du texte seul, couleurs forcées et commande vocale : non testés",
        "balisage des fichiers PDF mis en ligne : non vérifié",
    ):
        assert expected in statement, expected


def test_statement_reports_no_unverified_defect(draft):
    statement = draft()
    assert "Certaines vidéos n’ont pas" not in statement
    assert "PDF anciens ne sont pas balisés" not in statement
    assert "Images : rien de relevé le jour de cette déclaration." in statement
    assert "Vidéos : rien de relevé le jour de cette déclaration." in statement
    assert statement.count("[à ") == 1, "a newcomer is asked only what nobody else knows"
    assert "si rien ne l’a été, écrivez « aucun signalé à ce jour »" in statement
    assert "Écrivez à contact@exemple.invalid ou téléphonez au 0536490000" in statement


def test_statement_counts_known_content_issues(site, draft):
    for number in range(2):
        image = create_image(f"Image {number}")
        image.description = ""
        image.save()
    create_image("Décrite")
    publish(site.home, StandardPage(title="Films", slug="films", body=[OUTSIDE, OUTSIDE]))
    publish(site.home, StandardPage(title="Film raconté", slug="raconte", body=[TRANSCRIBED_VIDEO]))
    add_news(site, 1, body=[OUTSIDE])
    NewsPage.objects.update(live=False)  # Draft pages are not counted.
    statement = draft()
    assert "2 images de la médiathèque n’ont pas de description" in statement
    assert "1 page mène à une vidéo d’un autre site sans en donner la transcription" in statement
