"""Tests of caching a page that contains a form block."""

import pytest
from django.test import Client

from cms.site.pages.models import FormField, FormPage, StandardPage
from tests.public_site import add_page, publish
from tests.queries import CapturedQueries

PAGE = "/le-reseau/participer/"


@pytest.fixture
def form(site):
    form = add_page(site.home, FormPage(title="Nous écrire", slug="nous-ecrire"))
    FormField.objects.create(page=form, label="Nom", field_type="singleline")
    body = [("form", {"title": "", "form": form})]
    publish(site.about, StandardPage(title="Participer", slug="participer", body=body))
    return form


def read(client, path=PAGE):
    with CapturedQueries() as queries:
        response = client.get(path)
    return response, len(queries)


def test_page_is_cached_but_form_is_not(form, settings):
    client = Client()
    assert "Remplir le formulaire" in read(client)[0].text
    form_response, _ = read(client, f"{form.url}?formulaire")
    assert form_response.cookies[settings.CSRF_COOKIE_NAME].value
    with_cookie, query_count = read(client)  # A CSRF cookie alone does not bypass the cache.
    assert query_count == 0
    client.cookies.clear()
    without_cookie, query_count = read(client)
    assert query_count == 0
    assert without_cookie.content == with_cookie.content
    assert not without_cookie.cookies
    assert read(client, f"{form.url}?formulaire")[0].content != form_response.content


def test_form_change_invalidates_page(form):
    client = Client()
    read(client)
    form.title = "Poser une question"
    form.save_revision().publish()
    assert "Poser une question" in read(client)[0].text
    assert read(client)[1] == 0
    FormField.objects.filter(page=form).update(label="Prénom")
    assert "Prénom" in read(client)[0].text
    form.unpublish()
    assert "Remplir" not in read(client)[0].text
