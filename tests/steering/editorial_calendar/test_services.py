"""Tests of the news drafts made from monitored items, and of the reminders of publications."""

from datetime import timedelta

import pytest
from wagtail.models import Page

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.site.pages.models import NewsIndexPage, NewsPage
from steering.editorial_calendar.services import create_news_draft, send_publication_reminders
from steering.models import PublicationSchedule, WatchItem
from tests import factories
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.public_site import add_page
from tests.steering.factories import find_in_reminders, get_reminders
from tests.steering.test_editorial_calendar import create_watch_item

pytestmark = pytest.mark.django_db


def add_news_index():
    return add_page(Page.get_first_root_node(), NewsIndexPage(title="Actualités", slug="actualites"))


def test_monitored_item_becomes_a_draft_once():
    add_news_index()
    item = create_watch_item()
    user = factories.UserFactory(is_superuser=True)
    with record_effects() as effects:
        create_news_draft(item=item, user=user)
    news = NewsPage.objects.get()
    assert (WatchItem.objects.get().news_id, news.live) == (news.pk, False)
    assert '<a href="https://exemple.invalid/1">Décret &lt;1&gt;</a>' in news.body[0].value.source
    assert (effects.actions, effects.emails) == (["steering.make_news"], [])
    with pytest.raises(BusinessRuleError, match="déjà reprise"):
        create_news_draft(item=item, user=user)


def test_draft_needs_a_news_section_and_the_right_to_add_a_page():
    item = create_watch_item()
    with pytest.raises(BusinessRuleError, match="pas de rubrique"):
        create_news_draft(item=item, user=factories.UserFactory(is_superuser=True))
    add_news_index()
    with pytest.raises(BusinessRuleError, match="pas le droit"):
        create_news_draft(item=item, user=factories.UserFactory())


def test_owner_is_reminded_on_the_due_date_then_weekly(create_staff_user):
    owner = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    page = add_news_index()
    PublicationSchedule.objects.create(kind="page", page=page, frequency="fortnightly", owner=owner)
    for days in (13, 1, 1, 6):
        advance_clock(timedelta(days=days))
        send_publication_reminders()
    assert get_reminders() == [(owner.email, f"À publier : {page}")] * 2
    assert find_in_reminders("1 semaine de retard") == [False, True]
