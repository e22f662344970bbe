"""Tests of what a new page starts with: its blocks and its address."""

from contextlib import nullcontext
from threading import Thread

import pytest
from django.urls import reverse
from wagtail.admin.panels import get_form_for_model
from wagtail.test.utils.form_data import inline_formset, nested_form_data, streamfield

from cms.site.pages.blocks.text import QuoteBlock
from cms.site.pages.editing import forms
from cms.site.pages.editing.page_templates import PAGE_TEMPLATES, get_page_choices
from cms.site.pages.models import NewsIndexPage, PersonalDataPage, StandardPage
from tests.public_site import add_page

pytestmark = pytest.mark.django_db


def get_add_url(parent, page_type):
    return reverse("wagtailadmin_pages:add", args=["pages", page_type, parent.pk])


def publish(client, parent, title, slug):
    """Publish a text page as its editor does when the text area is left empty."""
    form = {
        "title": title, "slug": slug, "audience": "everyone", "introduction": "", "owner": "",
        "body": streamfield([("paragraph", "null")]), "comments": inline_formset([]),
    }  # fmt: skip
    return client.post(get_add_url(parent, "standardpage"), nested_form_data(form) | {"action-publish": "1"})


def test_news_starts_with_its_text_area(editor_client, site):
    form = editor_client.get(get_add_url(NewsIndexPage.objects.get(), "newspage")).context["form"]
    assert [block.block_type for block in form.initial["body"]] == ["paragraph"]


def test_six_kinds_of_page_are_offered(site, admin_user):
    add_page(site.home, PersonalDataPage(title="Données", slug="donnees"))
    choices = get_page_choices(site.about, admin_user)
    assert [choice.label for choice in choices] == [
        "Page de texte", "Actualité", "Événement", "Formulaire", "Page vitrine", "Dossier thématique",
    ]  # fmt: skip
    assert all(choice.description for choice in choices)
    assert [choice.url for choice in choices[:2]] == [
        get_add_url(site.about, "standardpage"),
        get_add_url(site.news, "newspage"),
    ]


def test_copy_with_the_same_title_gets_a_free_address(site, admin_user):
    data = {"new_title": site.about.title, "new_parent_page": site.home.pk}
    form = StandardPage.copy_form_class(data, page=site.about, user=admin_user)
    assert form.is_valid(), form.errors
    assert form.cleaned_data["new_slug"] == "le-reseau-2"


def test_templates_are_offered_and_cannot_be_published_unwritten(editor_client, site):
    choice = editor_client.get(reverse("wagtailadmin_pages:add_subpage", args=[site.home.pk]))
    for key, template in PAGE_TEMPLATES.items():
        url = f"{get_add_url(site.home, 'landingpage')}?modele={key}"
        assert f'href="{url}"' in choice.text
        page = editor_client.get(url).context["form"].instance
        assert [block.block_type for block in page.body] == [name for name, _ in template.blocks]
        assert "à compléter" in page.get_publication_blockers()[0]


@pytest.mark.parametrize(
    ("title", "slug", "expected"),
    [
        ("Actualités", "actualites", "actualites-2"),
        ("Recherche", "recherche", "recherche-2"),  # The search screen would hide the page.
        ("Les vœux de l’équipe", "les-voeux-de-lequipe", "les-voeux-de-lequipe"),
    ],
)
def test_title_gets_a_free_address(editor_client, site, title, slug, expected):
    publish(editor_client, site.home, title, slug)
    assert StandardPage.objects.live().get(title=title).slug == expected
    assert editor_client.get(f"/{expected}/").context["page"].title == title


@pytest.mark.parametrize("slug", ["actualites", "recherche"])
def test_typed_address_that_is_taken_is_refused(editor_client, site, slug):
    assert list(publish(editor_client, site.home, "Essais cliniques", slug).context["form"].errors) == [
        "slug"
    ]


@pytest.mark.parametrize("is_locked", [True, False], ids=["locked", "negative control"])
def test_draft_saved_at_the_same_instant_does_not_let_an_empty_block_through(monkeypatch, is_locked):
    form_class = get_form_for_model(StandardPage, form_class=forms.PageForm, fields=["body"])
    monkeypatch.setattr(form_class, "_post_clean", lambda form: None)  # It would read the database.
    if not is_locked:
        monkeypatch.setattr(forms, "VALIDATION_LOCK", nullcontext())
    data = nested_form_data({"body": streamfield([("quote", {"text": "", "author": ""})])})
    draft = form_class(data)
    publication = form_class(data)
    draft.defer_required_fields()
    other_request = Thread(target=publication.full_clean)
    clean = QuoteBlock.clean

    def publish_meanwhile(block, value):
        monkeypatch.setattr(QuoteBlock, "clean", clean)
        other_request.start()
        other_request.join(timeout=0.2 if is_locked else None)
        return clean(block, value)

    monkeypatch.setattr(QuoteBlock, "clean", publish_meanwhile)
    assert draft.is_valid()
    other_request.join()
    assert ("body" in publication.errors) == is_locked
