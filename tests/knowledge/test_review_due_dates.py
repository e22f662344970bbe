"""Tests of the review due date filter on guidelines and of its dashboard panel."""

from datetime import timedelta

from dateutil.relativedelta import relativedelta
from django.urls import reverse

from cms.core.dated import today
from knowledge.models import GuidelineVersion
from tests.knowledge import factories as knowledge_factories
from tests.shared_fixtures import shared_fixture

LIST = reverse("guideline:index")


def due(site, title, day):
    """Publish a guideline whose review is due on `day`."""
    status = knowledge_factories.create_published_guideline(site, title=title)
    validated = {"validated_on": day - timedelta(days=700), "review_due": day}
    GuidelineVersion.objects.filter(pk=status.current_version_id).update(**validated)
    return status


@shared_fixture
def four(site):
    due(site, "Dépassé hier", today() - timedelta(days=1))
    due(site, "Le dernier jour", today())
    due(site, "Dans trois mois", today() + relativedelta(months=3))
    due(site, "Dans six mois et un jour", today() + relativedelta(months=6) + timedelta(days=1))


def test_list_filters_by_review_due_date(four, editor_client):
    for terms, expected in [
        ("due=late", {"Dépassé hier"}),
        ("due=1", {"Le dernier jour"}),
        ("due=6", {"Le dernier jour", "Dans trois mois"}),
        ("due=late&due=1", {"Dépassé hier", "Le dernier jour"}),
    ]:
        page = editor_client.get(f"{LIST}?{terms}").text
        titles = ("Dépassé hier", "Le dernier jour", "Dans trois mois", "Dans six mois et un jour")
        assert {title for title in titles if title in page} == expected, terms


def test_dashboard_links_to_guidelines_due_for_review(four, editor_client):
    page = editor_client.get(reverse("all_tasks")).text
    assert "Référentiels à réviser dans les six mois" in page
    assert f"{LIST}?due=6" in page
    assert f"{LIST}?due=late" in page
    assert "Dans trois mois" in editor_client.get(f"{LIST}?due=6").text
