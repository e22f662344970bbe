"""The newsletter's sign-up form on the home page and in the footer."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.test import Client

from cms.core.modules import Module
from cms.mail.models import Message
from cms.site.pages.models import HomePage
from cms.site.pages.models.menu_and_footer import MenuAndFooterSettings
from newsletter.audiences.models import SubscriptionPreference
from newsletter.issues.models import Newsletter
from newsletter.issues.templatetags.newsletter_form import get_offered_newsletter
from tests.newsletter.audiences.factories import create_other_newsletter

pytestmark = pytest.mark.django_db


def test_oldest_open_newsletter_is_offered_unless_another_is_chosen(newsletter, disable_modules):
    other = create_other_newsletter()
    assert get_offered_newsletter()["pk"] == newsletter.pk
    assert get_offered_newsletter(str(other.pk))["pk"] == other.pk
    disable_modules(Module.NEWSLETTERS)
    assert get_offered_newsletter() is None


@pytest.mark.parametrize("change", [{"in_use": False}, {"has_public_form": False}, {"is_for_crises": True}])
def test_closed_retired_or_crisis_newsletter_is_not_offered(newsletter, change):
    Newsletter.objects.update(**change)
    assert get_offered_newsletter() is None


def test_form_is_shown_once_a_page_and_works_without_a_cookie(site, newsletter, news):
    visitor = Client(enforce_csrf_checks=True)
    action = f'action="{newsletter.subscribe_url}"'
    for page in (site.home, news):
        response = visitor.get(page.url)
        assert response.text.count(action) == 1
        assert not response.cookies
    visitor.post(newsletter.subscribe_url, {"email": "robot@exemple.invalid", "site_web": "x"})
    visitor.post(newsletter.subscribe_url, {"email": "anne@exemple.invalid", "site_web": ""})
    assert Message.objects.count() == 1
    assert not SubscriptionPreference.objects.exists()
    MenuAndFooterSettings.objects.all().delete()
    MenuAndFooterSettings.objects.create(shows_newsletter_form=False)
    assert action not in visitor.get(news.url).text


def test_upgrade_adds_the_block_to_the_home_page_and_its_draft(site):
    site.home.body = [("news", {})]
    site.home.save_revision().publish()
    site.home.body = [("agenda", {})]
    site.home.save_revision()
    migration = import_module("cms.site.pages.migrations.0008_newsletter_form")
    migration.add_block_to_home_page(apps, SimpleNamespace(connection=connection))
    home = HomePage.objects.get()
    draft = home.get_latest_revision().as_object()
    assert [block.block_type for block in home.body] == ["news", "newsletter"]
    assert [block.block_type for block in draft.body] == ["agenda", "newsletter"]
