"""The RSS and JSON feed of the latest newsletter issues."""

from django.http import HttpRequest

from cms.site.pages.syndication.feed_items import (
    FEED_BUILDER_BY_PAGE_TYPE,
    MAX_FEED_ITEMS,
    FeedItem,
    clean_xml_text,
)
from newsletter.issues.models import NewsletterIndexPage


def get_issue_feed_items(request: HttpRequest, index: NewsletterIndexPage) -> list[FeedItem]:
    """Return the latest issues of all newsletters as feed items."""
    return [_make_feed_item(request, issue) for issue in index.issues()[:MAX_FEED_ITEMS]]


def _make_feed_item(request, issue):
    url = issue.get_full_url(request)
    tags = (clean_xml_text(issue.newsletter.name),)
    title = clean_xml_text(issue.title)
    text = clean_xml_text(issue.metadata_description)
    return FeedItem(url, url, title, text, issue.first_published_at, tags)


FEED_BUILDER_BY_PAGE_TYPE[NewsletterIndexPage] = get_issue_feed_items
