"""Tests of recurring publications, monitoring notes and publication dates."""

import pytest
from django.utils import timezone

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.site.pages.models import NewsPage, StandardPage
from newsletter.issues.models import IssuePage
from observatory.indicators.services import install_default_indicators
from observatory.models import Indicator
from steering.editorial_calendar.services import create_news_draft, send_publication_reminders
from steering.models import PublicationSchedule, WatchItem
from tests.cms.backoffice.helpers import get_html
from tests.newsletter.conftest import add_news
from tests.observatory import factories as observatory_factories
from tests.public_site import publish
from tests.steering import factories as steering_factories
from tests.steering.test_agreements import travel_days_ahead


def test_owner_is_reminded_weekly_until_publication(site, claire, newsletter):
    install_default_indicators()
    PublicationSchedule.objects.create(kind="page", page=site.news, frequency="fortnightly", owner=claire)
    PublicationSchedule.objects.create(kind="lettre", newsletter=newsletter, owner=claire)
    PublicationSchedule.objects.create(
        kind="chiffre",
        indicator=Indicator.objects.get(code="equipe.effectif"),
        frequency="monthly",
        owner=claire,
    )
    for days in (13, 14, 15, 21):
        with travel_days_ahead(days):
            send_publication_reminders()
    assert steering_factories.get_reminders() == [(claire.email, f"À publier : {site.news}")] * 2
    assert steering_factories.find_in_reminders("1 semaine de retard") == [False, True]
    with travel_days_ahead(32):
        assert len(PublicationSchedule.objects.due()) == 3
        add_news(site, "Du neuf")
        publish(site.newsletter_index, IssuePage(title="Janvier", slug="janvier", newsletter=newsletter))
        observatory_factories.create_indicator_value("equipe.effectif", 2025, 20)
        assert PublicationSchedule.objects.due() == []


def create_watch_item(number=1):
    return WatchItem.objects.create(
        title=f"Décret <{number}>", source="JO", url=f"https://exemple.invalid/{number}"
    )


def test_monitoring_note_becomes_news_draft_once(director_client):
    item = create_watch_item()
    for _ in range(2):
        director_client.post(f"/admin/watchitem/reprendre/{item.pk}/")
    news = NewsPage.objects.get(title=item.title)
    assert not news.live
    assert '<a href="https://exemple.invalid/1">Décret &lt;1&gt;</a>' in news.body[0].value.source


def test_news_draft_needs_the_right_to_add_a_page(site, create_staff_user):
    with pytest.raises(BusinessRuleError, match="pas le droit"):
        create_news_draft(item=create_watch_item(), user=create_staff_user(Role.NEWSLETTER_MANAGER))


def test_page_shows_publication_and_update_dates(site, client):
    page = publish(site.home, StandardPage(title="Missions", slug="missions"))
    assert "mis à jour le" not in get_html(client.get(page.url))
    with travel_days_ahead(3):
        StandardPage.objects.get(pk=page.pk).save_revision().publish()
        days = [f'datetime="{timezone.localdate()}"', f'datetime="{steering_factories.days_from_today(-3)}"']
    assert all(expected_date in client.get(page.url).text for expected_date in days)
