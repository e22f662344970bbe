"""Tests of the `init_site` command, which creates the first pages of an empty site."""

import pytest
from django.core.management import call_command
from wagtail.models import Page

from association.membership.directory.models import MembersPage
from cms.site.pages.models import HomePage, NewsIndexPage

pytestmark = pytest.mark.django_db


def test_empty_site_serves_home_page(client):
    call_command("init_site", verbosity=0)
    response = client.get("/")
    assert response.status_code == 200
    assert response.context["page"].specific_class is HomePage
    assert "Wagtail" not in response.text
    for path in ("/adherents/", "/actualites/"):
        assert client.get(path).status_code == 200
    assert not Page.objects.filter(title__startswith="Welcome").exists()


def test_second_run_keeps_edits_and_recreates_missing_pages(capsys):
    call_command("init_site")
    HomePage.objects.update(title="Notre réseau")
    NewsIndexPage.objects.get().delete()
    call_command("init_site")
    assert HomePage.objects.get().title == "Notre réseau"
    assert MembersPage.objects.count() == NewsIndexPage.objects.count() == 1
    assert capsys.readouterr().out.splitlines()[-1] == "Pages créées : Actualités."
