"""Tests of the newsletters and issues that the public list, the archives and the feed show."""

import pytest
from django.http import Http404
from django.utils import timezone

from newsletter.issues.feed import get_issue_feed_items
from newsletter.issues.models import IssuePage, Newsletter
from tests.public_site import add_page


def test_only_live_unrestricted_issues_are_listed_and_a_stopped_newsletter_keeps_its_archive(
    site, newsletter, rf
):
    def add_issue(slug, newsletter=newsletter, **fields):
        page = IssuePage(
            title=slug, slug=slug, newsletter=newsletter, first_published_at=timezone.now(), **fields
        )
        return add_page(index, page)

    index = site.newsletter_index
    request = rf.get("/")
    stopped = Newsletter.objects.create(name="Arrêtée", slug="arretee", in_use=False)
    old = add_issue("ancien", stopped)
    march = add_issue("mars")
    april = add_issue("avril")
    add_issue("retire", live=False)
    add_issue("reserve").view_restrictions.create(restriction_type="login")
    assert index.list_newsletters(request).context_data["newsletters"] == [(newsletter, [april, march])]
    for slug, expected in ((newsletter.slug, [april, march]), (stopped.slug, [old])):
        assert list(index.archive(request, slug).context_data["page_obj"]) == expected
    assert [item.title for item in get_issue_feed_items(request, index)] == ["avril", "mars", "ancien"]
    with pytest.raises(Http404, match=r"^$"):
        index.archive(request, "inconnue")
