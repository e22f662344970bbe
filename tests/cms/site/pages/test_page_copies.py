"""Tests that every page type can be copied, saved and moved, since the admin offers it for all."""

from contextlib import suppress

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError
from wagtail.actions.publish_page_revision import PublishPagePermissionError
from wagtail.models import Page, get_page_models

from newsletter.issues.models import IssuePage
from tests.every_page import newsletters

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def copied_saved_and_moved(page):
    names = {"title": f"{page.title[:60]} bis", "slug": f"{page.slug[:60]}-bis"}
    copy = page.copy(update_attrs=names, keep_live=False)
    revision = copy.get_latest_revision_as_object().save_revision()
    with suppress(PublishPagePermissionError):  # A guideline is published only through its workflow.
        revision.publish()
    copy.refresh_from_db()
    copy.move(page, pos="left")


@pytest.mark.search_index
def test_every_type_of_page_is_copied_saved_and_moved(site_with_every_page):
    failed = {}
    for model in set(get_page_models()) - {Page}:
        if page := model.objects.exact_type(model).order_by("-depth", "pk").first():
            try:
                copied_saved_and_moved(page)
            except (IntegrityError, ValidationError) as error:
                failed[model.__name__] = error
    assert not failed


def test_singleton_page_cannot_be_copied_nor_newsletter_issue_aliased(editor, site):
    newsletters(site)
    issue, section = IssuePage.objects.first(), site.about
    issue.get_parent().move(section, pos="last-child")
    page_count = Page.objects.count()
    for page, option, message in (
        (section, "copy_subpages", "qu’une fois"),
        (issue, "alias", "pas avoir d’alias"),
    ):
        page.refresh_from_db()
        form = {"new_title": "Bis", "new_slug": "bis", "new_parent_page": page.get_parent().pk, option: "on"}
        assert message in editor.post(f"/admin/pages/{page.pk}/copy/", form, follow=True).text
    assert Page.objects.count() == page_count
