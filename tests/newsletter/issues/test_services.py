"""Tests of the services that make the next issue and fill it."""

from datetime import timedelta

import pytest

from cms.core.errors import BusinessRuleError
from cms.site.pages.models import NewsPage
from newsletter.issues import services
from newsletter.issues.blocks import MAX_ITEMS_PER_BLOCK
from newsletter.issues.models import IssuePage, Newsletter
from tests import factories
from tests.effects import record_effects
from tests.newsletter.audiences.factories import create_other_newsletter
from tests.newsletter.conftest import build_page_item
from tests.newsletter.sending.factories import create_issue
from tests.public_site import add_page


def get_picks(body):
    """Return the number of pages in each block that features some."""
    return [len(block.value["picks"]) for block in body if block.block_type == "picks"]


def test_template_keeps_the_blocks_of_an_issue_without_their_pages(issue):
    with record_effects() as effects:
        services.save_as_template(issue=issue)
    template = Newsletter.objects.get().issue_template
    assert ([block.block_type for block in template], get_picks(template)) == (["editorial", "picks"], [0])
    assert (effects.actions, effects.emails) == (["issues.model"], [])


def test_copy_is_the_next_draft_and_keeps_the_pages_on_request(issue):
    copy = services.duplicate_issue(issue=issue, title="Avril", keeps_featured=True)
    assert (copy.live, copy.number, copy.preheader, get_picks(copy.body)) == (
        False,
        issue.number + 1,
        "",
        [1],
    )


def test_pages_fill_the_empty_block_then_new_ones(issue, news):
    april = services.duplicate_issue(issue=issue, title="Avril")
    pages = [news] * (MAX_ITEMS_PER_BLOCK + 1)
    revision = services.add_content(issue=april, pages=pages, courses=[], user=None)
    assert get_picks(revision.as_object().body) == [MAX_ITEMS_PER_BLOCK, 1]


def test_nothing_is_added_to_a_locked_issue_or_from_an_empty_choice(issue, news):
    with pytest.raises(BusinessRuleError, match="Rien n’est coché"):
        services.add_content(issue=issue, pages=[], courses=[], user=None)
    issue.locked = True
    with pytest.raises(BusinessRuleError, match="verrouillé"):
        services.add_content(issue=issue, pages=[news], courses=[], user=factories.UserFactory())


def test_new_content_dates_from_the_last_issue_that_featured_pages(site, issue, news, newsletter):
    def days_ago(days):
        return factories.now() - timedelta(days=days)

    def add_news(slug, days):
        return add_page(site.news, NewsPage(title=slug, slug=slug, first_published_at=days_ago(days)))

    def feature(page):
        return [("picks", {"title": "À lire", "picks": [build_page_item(page)]})]

    IssuePage.objects.update(first_published_at=days_ago(10))
    add_news("ancienne", 11)
    fresh, pending, taken = (add_news(f"nouvelle-{days}", days) for days in (7, 8, 9))
    create_issue(newsletter, first_published_at=days_ago(2))
    create_issue(create_other_newsletter(), body=feature(fresh), first_published_at=days_ago(1))
    may = create_issue(newsletter, body=feature(pending))
    april = create_issue(newsletter, body=feature(taken))
    content = services.find_new_content(april)
    assert (content.pages, content.pending_issues["pages"]) == ([fresh, pending], {pending.pk: may})
    assert len(services.find_new_content(april, since=days_ago(12)).pages) == 3
