"""Tests that all public text of every page type is indexed."""

from datetime import UTC, date, datetime

import pytest
from django.apps import apps
from django.db import models
from modelcluster.models import get_all_child_relations
from wagtail.fields import StreamField
from wagtail.models import Page

from cms.site.editorial.models import CrisisItem
from cms.site.pages.models import EventIndexPage, FaqPage, LinksPage, NewsPage, PressPage, TeamPage
from cms.site.pages.models.base import BasePage
from cms.site.search.models import SearchWord
from cms.site.search.page_source import get_searchable_page_types
from tests.cms.site.editorial.factories import create_crisis_page
from tests.cms.site.search.helpers import search_titles
from tests.knowledge.factories import create_published_guideline
from tests.public_site import add_event, add_page, publish

NO_NUMBER = "numbers are copied nowhere: they are read on the page"
#: Fields that are deliberately not indexed, with the reason.
UNSEARCHED = {
    ("pages.NewsPage", "image_caption"): "about the picture, not the news",
    ("pages.FormPage", "form_fields"): "what a form asks says nothing of its own",
    ("pages.FormPage", "button"): "the word of a button",
    ("pages.FormPage", "thank_you_text"): "read once the form is sent",
    ("pages.PressPage", "contact_phone"): NO_NUMBER,
    (
        "knowledge.GuidelinePage",
        "authors",
    ): "a person is found by the profile they agreed to",
    **{
        ("care.HelpPage", name): "read on paper alone"
        for name in ("missions", "for_users", "for_professionals")
    },
    ("knowledge.DrugSheetPage", "change_sentence"): "emptied once the sheet is published",
    ("knowledge.DrugSheetPage", "version"): "a number of version finds nothing",
    ("knowledge.DrugSheetPage", "guidelines"): "pages it leads to: each is found by its own words",
}
COMMON = {field.name for field in (*Page._meta.get_fields(), *BasePage._meta.get_fields())}
COMMON_ROWS = {relation.related_name for relation in get_all_child_relations(Page)}


def get_text_field_names(model):
    """List the text fields and child relations of a page type."""
    for field in model._meta.get_fields():
        is_text = isinstance(field, models.TextField | StreamField) or (
            type(field) is models.CharField and not field.choices
        )
        if is_text and field.name not in COMMON:
            yield field.name
    yield from (
        relation.related_name
        for relation in get_all_child_relations(model)
        if relation.related_name not in COMMON_ROWS
    )


@pytest.mark.parametrize("model", get_searchable_page_types(), ids=lambda model: model._meta.label)
def test_every_text_field_is_indexed_or_declared_excluded(model):
    excluded = {name for label, name in UNSEARCHED if label == model._meta.label}
    forgotten = set(get_text_field_names(model)) - set(model.searched_fields) - excluded
    assert not forgotten, f"{model._meta.label}: {sorted(forgotten)} are neither searched nor in UNSEARCHED"


@pytest.mark.parametrize(("label", "name"), UNSEARCHED, ids="-".join)
def test_excluded_fields_exist_and_are_not_indexed(label, name):
    model = apps.get_model(label)
    assert name in set(get_text_field_names(model))
    assert name not in model.searched_fields


def test_question_and_answer_find_faq_page(site, reindex):
    pairs = [{"question": "Faut-il une ordonnance ?", "answer": "<p>Non, aucun justificatif.</p>"}]
    publish(
        site.home,
        FaqPage(
            title="Questions", slug="q", subjects=[("questions", {"title": "Soins", "questions": pairs})]
        ),
    )
    reindex()
    assert search_titles(q="ordonnance") == search_titles(q="justificatif") == ["Questions"]


def test_crisis_item_finds_crisis_page(site, reindex):
    page = create_crisis_page(site)
    page.contacts = [("contact", {"label": "Reporter une séance", "phone": "0536490000"})]
    page.items.add(
        CrisisItem(
            title="Organiser le tri",
            source="Ministère zirconium",
            published_on=date(2020, 4, 15),
            text="<p>Un circuit séparé.</p>",
        )
    )
    page.save_revision().publish()
    reindex()
    for query in ("tri organiser", "zirconium", "circuit séparé", "reporter séance"):
        assert search_titles(q=query) == ["Épidémie"], query


def test_crisis_page_is_indexed_under_item_themes(site, reindex):
    page = create_crisis_page(site, 2)
    reindex()
    for item in page.items.all():
        assert search_titles(q="consigne", theme=item.theme.slug) == ["Épidémie"]


def test_links_people_and_releases_are_indexed_without_phone_numbers(site, reindex):
    link = {
        "label": "Registre national",
        "url": "https://exemple.invalid/",
        "publisher": "Agence mercure",
        "note": "",
    }
    person = {"name": "Claire Exemple", "role": "Attachée", "photo": None, "phone": "0536490099"}
    release = {"date": "2026-01-02", "title": "Un centre ouvre", "summary": "À Revel.", "document": None}
    publish(
        site.home,
        LinksPage(title="Liens", slug="l", subjects=[("links", {"title": "Données", "links": [link]})]),
    )
    publish(
        site.home,
        TeamPage(title="Équipe", slug="e", teams=[("team", {"title": "Pôle iris", "people": [person]})]),
    )
    publish(site.home, PressPage(title="Presse", slug="p", releases=[("release", release)]))
    reindex()
    assert search_titles(q="registre national") == search_titles(q="mercure") == ["Liens"]
    assert search_titles(q="attachée") == search_titles(q="iris") == ["Équipe"]
    assert search_titles(q="revel") == search_titles(q="centre ouvre") == ["Presse"]
    assert search_titles(q="0536490099") == []


def test_event_is_found_by_place_and_organizer(site, client, reindex):
    agenda = add_page(site.home, EventIndexPage(title="Agenda", slug="agenda"))
    day = datetime(2031, 7, 1, 8, 0, tzinfo=UTC)
    place = {"place": "Salle des fêtes de Revel", "organiser": "Ligue d’essai"}
    add_event(agenda, starts_at=day, ends_at=day, cancelled=True, **place)
    reindex()
    assert search_titles(q="revel", type="rendez-vous") == search_titles(q="ligue") == ["Journée régionale"]
    page = client.get("/recherche/?q=revel").text
    assert "Rendez-vous, <time" in page
    assert "1er juillet 2031" in page
    assert "Annulé</span>" in page


def test_guideline_is_indexed_without_author_names(site, reindex):
    tree = ("tree", {"title": "Bilan", "image": None, "text": "<p>Si obstruction, opérer.</p>"})
    source = {"title": "Thésaurus", "level": "national", "publisher": "INCa", "year": 2024, "url": ""}
    create_published_guideline(site, title="Cancer du côlon", body=[tree], sources=[("source", source)])
    reindex()
    queries = ["récidive", "recours régional", "obstruction", "thésaurus inca", "délai", "relectures"]
    for query in queries:
        assert search_titles(q=query)[0] == "Cancer du côlon", query
    assert not SearchWord.objects.filter(word="oncologue").exists()


@pytest.mark.search_index
def test_plain_text_is_not_read_as_html(site, client, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        publish(site.news, NewsPage(title="Bilan", summary="Surveiller les plaquettes <LLN ou >ULN."))
    assert "&lt;LLN ou &gt;ULN" in client.get("/recherche/", {"q": "surveiller"}).text
