"""Tests of recurring publications, monitoring notes and publication dates."""

from django.utils import timezone

from cms.site.pages.models import StandardPage
from steering.models import WatchItem
from tests.cms.backoffice.helpers import get_html
from tests.public_site import publish
from tests.steering import factories as steering_factories
from tests.steering.test_agreements import travel_days_ahead


def create_watch_item(number=1):
    return WatchItem.objects.create(
        title=f"Décret <{number}>", source="JO", url=f"https://exemple.invalid/{number}"
    )


def test_page_shows_publication_and_update_dates(site, client):
    page = publish(site.home, StandardPage(title="Missions", slug="missions"))
    assert "mis à jour le" not in get_html(client.get(page.url))
    with travel_days_ahead(3):
        StandardPage.objects.get(pk=page.pk).save_revision().publish()
        days = [f'datetime="{timezone.localdate()}"', f'datetime="{steering_factories.days_from_today(-3)}"']
    assert all(expected_date in client.get(page.url).text for expected_date in days)
