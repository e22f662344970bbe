"""Tests of the `init_site` command, which creates the first pages of an empty site."""

import pytest
from django.core.management import call_command

from association.membership.directory.models import MembersPage
from cms.site.pages.models import HomePage, NewsIndexPage

pytestmark = pytest.mark.django_db


def test_second_run_keeps_edits_and_recreates_missing_pages(capsys):
    call_command("init_site")
    HomePage.objects.update(title="Notre réseau")
    NewsIndexPage.objects.get().delete()
    call_command("init_site")
    assert HomePage.objects.get().title == "Notre réseau"
    assert MembersPage.objects.count() == NewsIndexPage.objects.count() == 1
    assert capsys.readouterr().out.splitlines()[-1] == "Pages créées : Actualités."
