"""Tests of the rendering and query counts of the public pages."""

from datetime import date

from wagtail.models import Page, Site

from cms.site.pages.models import HomePage, ImageCredit, NewsPage, StandardPage
from tests.public_site import add_news, add_page, create_image, restrict_to_signed_in
from tests.section_blocks import build_audiences, build_link


def test_new_site_home_page_renders_without_content(client, db):
    home = add_page(Page.objects.get(depth=1), HomePage(title="Accueil", slug="vide"))
    Site.objects.update(root_page=home)
    page = client.get("/")
    assert page.status_code == 200
    assert "Réseau régional de cancérologie" in page.text
    assert "Actualités" not in page.text


def test_home_page_shows_two_entry_points_and_latest_news(client, site):
    site.home.body[1] = build_audiences(
        build_link("Nos missions", site.missions), text="Trouver un lieu de soins."
    )
    site.home.save_revision().publish()
    add_news(site, 5)
    page = client.get("/").text
    assert "Relier ceux qui soignent" in page
    assert "Patients et proches" in page
    assert "Trouver un lieu de soins." in page
    assert "Nouvelle 4" in page
    assert "Nouvelle 1" not in page


def test_menu_marks_current_page(client, site):
    page = client.get("/le-reseau/missions/").text
    assert '<a href="/le-reseau/" aria-current="true">Le réseau</a>' in page
    assert '<span aria-current="page">Missions</span>' in page
    assert "Mentions légales" in page
    assert 'href="tel:+33536490000"' in page


def test_text_page_shows_each_of_its_blocks(client, site):
    page = client.get("/le-reseau/missions/").text
    for expected in (
        "Ce que nous faisons.",
        "Comment",
        "Service fermé lundi.",
        "Une infirmière",
        "Nous écrire",
    ):
        assert expected in page
    assert "Convention constitutive" in page
    assert "Claire Exemple" in page


def test_text_page_lists_only_public_children(client, site):
    add_page(site.about, StandardPage(title="Équipe", slug="equipe"))
    restrict_to_signed_in(add_page(site.about, StandardPage(title="Réservé", slug="reserve")))
    page = client.get("/le-reseau/").text
    assert "Équipe" in page
    assert "Réservé" not in page


def test_news_are_sorted_by_date_and_filtered_by_year(client, site):
    add_news(site, 2, year=2025)
    add_news(site, 1, year=2026)
    page = client.get("/actualites/").text
    assert page.index("Nouvelle 2") < page.index("Nouvelle 1") < page.index("Nouvelle 0")
    only_2025 = client.get("/actualites/?annee=2025").text
    assert "Nouvelle 2" not in only_2025
    assert "Nouvelle 1" in only_2025


def test_news_pagination_keeps_year_filter(client, site):
    for number in range(25):
        add_page(site.news, NewsPage(title=f"Nouvelle {number}", published_on=date(2026, 1, 1)))
    page = client.get("/actualites/?annee=2026&page=2").text
    assert "Page 2 sur 3" in page
    assert "annee=2026&amp;page=3" in page


def test_news_item_shows_its_picture_with_its_description(client, site):
    item = add_news(site, 1, image=create_image("Un fil de teinture"))
    item.body = [("paragraph", "<p>Le texte.</p>"), ("picture", {"image": item.image, "caption": "Légende"})]
    item.save_revision().publish()
    page = client.get(item.url).text
    assert "1er janvier 2026" in page
    assert 'alt="Un fil de teinture"' in page
    assert "Légende" in page
    assert 'property="og:image"' in page


def test_news_picture_shows_caption_credit_and_licence(client, site):
    item = add_news(site, 1, image=create_image("Un fil de teinture"))
    assert "<figcaption>" not in client.get(item.url).text
    item.image_caption = "L’atelier, en mars"
    ImageCredit.objects.create(image=item.image, author="Claire Exemple", licence="cc-by-sa")
    item.save_revision().publish()
    page = client.get(item.url).text
    caption = page.partition("<figcaption>")[2].partition("</figcaption>")[0]
    for expected in ("L’atelier, en mars", "Crédit&nbsp;: Claire Exemple", "CC BY-SA 4.0"):
        assert expected in caption


def test_backdated_news_item_has_no_update_date(site):
    item = add_news(site, 1)
    item.published_on = date(2020, 1, 1)
    item.save_revision().publish()
    assert item.updated_on is None


def test_page_has_meta_description_and_canonical_link(client, site):
    site.missions.search_description = "Les missions du réseau."
    site.missions.save_revision().publish()
    page = client.get("/le-reseau/missions/").text
    assert '<meta name="description" content="Les missions du réseau.">' in page
    assert '<link rel="canonical" href="' in page
