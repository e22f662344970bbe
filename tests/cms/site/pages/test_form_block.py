"""Tests of the block that embeds a form in another page."""

import re

from django.test import Client
from wagtail.contrib.forms.models import FormSubmission

from cms.site.pages.models import StandardPage
from tests.cms.site.pages.test_form_pages import ANSWER, make_signed_timestamp, write_form
from tests.cms.site.pages.test_form_pages import form as form
from tests.project.markup import find_markup_errors
from tests.public_site import publish, restrict_to_signed_in
from tests.queries import MAX_PUBLIC_PAGE_QUERIES, count_page_queries

BLOCK = 'class="block form-block"'


def page_with(site, *forms, title="", slug="essai"):
    body = [("form", {"title": title, "form": form}) for form in forms]
    return publish(site.about, StandardPage(title="Essai", slug=slug, body=body))


def opened(client, form):
    """Fetch the form fragment that the block's button loads."""
    response = client.get(form.url, {"formulaire": ""})
    assert response.status_code == 200
    return response


def test_block_describes_form_and_its_fields(client, site, form):
    page = client.get(page_with(site, form).url).text
    assert "<h2>Nous écrire</h2>" in page
    assert "<p>Une question\u202f?</p>" in page
    assert "Vous aurez à indiquer&nbsp;: Nom, Email, Vous êtes, Message." in page
    assert "Vous pourrez indiquer&nbsp;: Téléphone." in page
    assert re.search(r'<a class="button" href="/nous-ecrire/" data-form="/nous-ecrire/\?formulaire">', page)
    assert find_markup_errors(page) == []


def test_block_title_overrides_form_title(client, site, form):
    page = client.get(page_with(site, form, title="Signaler une erreur").url).text
    assert "<h2>Signaler une erreur</h2>" in page
    assert "<h2>Nous écrire</h2>" not in page


def test_page_contains_no_token_timestamp_or_cookie(client, site, form):
    response = client.get(page_with(site, form).url)
    assert BLOCK in response.text
    for field_name in ("csrfmiddlewaretoken", "passage", "site_web"):
        assert field_name not in response.text
    assert not response.cookies


def test_form_fragment_has_all_fields_and_is_not_cached(client, site, form):
    response = opened(client, form)
    assert "no-store" in response.headers["Cache-Control"]
    assert 'action="/nous-ecrire/"' in response.text
    for name in ("csrfmiddlewaretoken", "passage", "site_web", "nom", "email", "vous_etes", "message"):
        assert f'name="{name}"' in response.text
    assert "N’écrivez rien sur la santé d’une personne" in response.text
    assert "<h1" not in response.text


def test_two_copies_on_one_page_share_no_id(client, form):
    ids = [set(re.findall(r' id="([^"]+)"', opened(client, form).text)) for _ in range(2)]
    assert len(ids[0]) == len(ids[1]) > 6
    assert not ids[0] & ids[1]
    for label in re.findall(r' for="([^"]+)"', opened(client, form).text):
        assert label.startswith("id_")


def test_submission_requires_csrf_token_and_redirects_to_confirmation(site, form):
    visitor = Client(enforce_csrf_checks=True)
    fragment = opened(visitor, form).text
    token = re.search(r'name="csrfmiddlewaretoken" value="([^"]+)"', fragment)[1]
    data = ANSWER | {"csrfmiddlewaretoken": token, "passage": make_signed_timestamp(form)}
    assert visitor.post(form.url, ANSWER | {"passage": make_signed_timestamp(form)}).status_code == 403
    response = visitor.post(form.url, data)
    assert response["Location"] == "/nous-ecrire/?merci"
    assert FormSubmission.objects.get().form_data["Message"] == "Bonjour, une question."


def test_errors_are_shown_on_form_page(client, site, form):
    page = client.post(form.url, ANSWER | {"passage": make_signed_timestamp(form), "email": "non"}).text
    assert "1 champ à corriger" in page
    assert "<h1>Nous écrire</h1>" in page


def test_non_public_form_renders_nothing(client, site, form):
    page = page_with(site, form, title="Signaler une erreur")
    restrict_to_signed_in(form)
    text = client.get(page.url).text
    assert BLOCK not in text
    assert "Signaler une erreur" not in text
    assert "Nous écrire" not in text
    assert client.get("/nous-ecrire/?formulaire").status_code == 302


def test_form_without_fields_is_still_shown(client, site):
    empty = write_form(site, fields=[])
    page = client.get(page_with(site, empty).url).text
    assert BLOCK in page
    assert "Vous aurez" not in page


def test_block_renders_in_unsaved_page_preview(client, site, form):
    block = StandardPage.body.field.stream_block.child_blocks["form"]
    value = block.to_python({"title": "", "form": form.pk})
    assert "<h2>Nous écrire</h2>" in block.render(value)
    assert block.render(block.to_python({"title": "Seul", "form": None})).strip() == ""


def test_unpublished_form_stays_selected(site, form):
    page = page_with(site, form)
    form.unpublish()
    reloaded = StandardPage.objects.get(pk=page.pk)
    assert reloaded.body[0].value["form"] == form


def test_query_count_does_not_grow_with_blocks(client, site):
    forms = [write_form(site, f"Formulaire {number}", f"formulaire-{number}") for number in range(5)]
    few = page_with(site, *forms[:2], slug="peu")
    many = page_with(site, *forms, *forms[:3], slug="beaucoup")
    assert (
        count_page_queries(client, many.url) == count_page_queries(client, few.url) <= MAX_PUBLIC_PAGE_QUERIES
    )
