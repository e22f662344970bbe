"""Tests of the FAQ, links, team, press, site map, personal data and legal pages."""

import re
from xml.etree import ElementTree

import pytest
from hypothesis import given
from hypothesis import strategies as st

from cms.site.pages.legal.legal_pages import create_legal_pages
from cms.site.pages.models import (
    FaqPage,
    FormPage,
    LinksPage,
    NetworkSettings,
    PersonalDataPage,
    PressPage,
    SiteMapPage,
    StandardPage,
    TeamPage,
)
from cms.site.pages.models.listings import make_unique_anchor
from tests.public_site import (
    add_news,
    add_page,
    create_document,
    create_image,
    publish,
    restrict_to_signed_in,
)


def build_questions(count):
    pairs = [{"question": f"Question {n} ?", "answer": f"<p>Réponse {n}.</p>"} for n in range(count)]
    return [("questions", {"title": "Le réseau", "questions": pairs})]


def build_team(count, photo=None):
    people = [{"name": f"Personne {n}", "role": "Coordinatrice", "photo": photo} for n in range(count)]
    return [("team", {"title": "Pôle médical", "people": people})]


def build_releases(count, file=None):
    return [
        ("release", {"date": f"2026-01-{n + 1:02}", "title": f"Communiqué {n}", "document": file})
        for n in range(count)
    ]


def build_links(count):
    rows = [
        {
            "label": f"Site {n}",
            "url": f"https://exemple.invalid/{n}",
            "publisher": "Un éditeur",
            "note": "Note.",
        }
        for n in range(count)
    ]
    return [("links", {"title": "Comprendre", "links": rows})]


@pytest.mark.parametrize(
    ("model", "words"),
    [
        (FaqPage, "Pas encore de question"),
        (LinksPage, "Pas encore de lien"),
        (TeamPage, "L’équipe sera bientôt présentée"),
        (PressPage, "Aucun document de presse"),
    ],
)
def test_empty_page_shows_placeholder(client, site, model, words):
    assert words in client.get(add_page(site.home, model(title="Page", slug="page")).url).text


def test_each_question_has_an_anchor(client, site):
    page = publish(
        site.home, FaqPage(title="Questions", slug="faq", subjects=build_questions(2) + build_questions(1))
    )
    text = client.get(page.url).text
    anchors = re.findall(r'id="(q-[^"]+)"', text)
    assert len(anchors) == len(set(anchors)) == 5
    assert 'href="#q-question-0-2"' in text
    assert "Réponse 1." in text


@given(st.lists(st.text(max_size=20), max_size=12))
def test_anchors_are_unique(texts):
    taken = set()
    anchors = [make_unique_anchor(text, taken) for text in texts]
    assert len(set(anchors)) == len(anchors)
    assert all(re.fullmatch(r"q-[\w-]+", anchor) for anchor in anchors)


def test_links_are_shown_by_subject_with_their_publisher(client, site):
    text = client.get(
        publish(site.home, LinksPage(title="Liens", slug="liens", subjects=build_links(1))).url
    ).text
    assert "Comprendre" in text
    assert '<a href="https://exemple.invalid/0" rel="external">Site 0</a>' in text
    assert "Un éditeur" in text


def test_the_team_shows_people_with_or_without_a_photo(client, site):
    people = build_team(1, photo=create_image("portrait")) + build_team(1)
    text = client.get(publish(site.home, TeamPage(title="Équipe", slug="equipe", teams=people)).url).text
    assert text.count("Personne 0") == 2
    assert text.count("team__photo--none") == 1


def test_press_page_shows_contact_latest_releases_and_files(client, site):
    kit = [("kit", {"title": "Dossier de presse", "note": "Chiffres.", "document": create_document()})]
    page = PressPage(
        title="Presse", slug="presse", contact_name="Claire Exemple", contact_phone="0536490000",
        releases=build_releases(2, create_document()), kits=kit,
    )  # fmt: skip
    text = client.get(publish(site.home, page).url).text
    assert text.index("Communiqué 1") < text.index("Communiqué 0")
    assert 'href="tel:+33536490000"' in text
    assert "PDF, 14" in text


# Site map


def test_site_map_size_is_limited(client, site):
    add_page(site.home, SiteMapPage(title="Plan du site", slug="plan"))
    for number in range(30):
        add_page(site.about, StandardPage(title=f"Page {number}", slug=f"page-{number}"))
    assert "et 6 autres pages" in client.get("/plan/").text


def test_xml_sitemap_lists_public_pages(client, site, settings):
    add_news(site, 1)
    restrict_to_signed_in(site.missions)
    response = client.get("/sitemap.xml")
    tree = ElementTree.fromstring(response.content)
    urls = [node.text for node in tree.iter("{http://www.sitemaps.org/schemas/sitemap/0.9}loc")]
    assert any(url.endswith("/actualites/nouvelle-0/") for url in urls)
    assert not any("missions" in url for url in urls)
    assert all(url.startswith("http") for url in urls)
    settings.DEMO = False
    assert f"Sitemap: {settings.SITE_URL}/sitemap.xml" in client.get("/robots.txt").text
    settings.DEMO = True
    assert "Sitemap" not in client.get("/robots.txt").text


# Personal data and legal pages


def test_personal_data_page_is_built_from_registry(client, site):
    page = add_page(site.home, PersonalDataPage(title="Données personnelles", slug="donnees"))
    assert "Réponses à un formulaire du site (douze mois)" in client.get(page.url).text


def test_legal_pages_are_created_once_with_draft_accessibility_statement(client, site):
    NetworkSettings.objects.update(legal_page=None, address="1 rue de l’Exemple")
    created = create_legal_pages(site.home)
    assert {page.title for page in created} == {
        "Contact",
        "Données personnelles",
        "Accessibilité",
        "Plan du site",
    }
    assert client.get("/accessibilite/").status_code == 404
    assert client.get("/contact/").status_code == client.get("/plan-du-site/").status_code == 200
    text = str(StandardPage.objects.get(slug="accessibilite").body)
    for expected in ("non conforme", "Défenseur des droits", "Voies de recours"):
        assert expected in text
    assert FormPage.objects.get().form_fields.count() == 3
    assert create_legal_pages(site.home) == []
