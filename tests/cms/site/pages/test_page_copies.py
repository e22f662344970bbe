"""Tests that every page type can be copied, saved, moved and restored, since the admin offers it for all."""

from contextlib import suppress

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError
from wagtail.actions.publish_page_revision import PublishPagePermissionError
from wagtail.models import Page, get_page_models

from cms.backoffice.models import DeletedRecord
from cms.backoffice.trash import services
from cms.backoffice.trash.deletions import check_page_deletable
from cms.backoffice.trash.snapshot import REGENERATED_MODELS, collect_deletions, with_descendants
from cms.core.errors import BusinessRuleError
from cms.site.pages.models import HomePage
from newsletter.issues.models import IssuePage
from tests import factories
from tests.full_site import create_newsletters
from tests.knowledge import factories as knowledge_factories
from tests.search_index import indexing_disabled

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
def test_every_type_of_page_is_copied_saved_and_moved(full_site):
    failed = {}
    for model in set(get_page_models()) - {Page}:
        if page := model.objects.exact_type(model).order_by("-depth", "pk").first():
            try:
                with indexing_disabled():
                    copied_saved_and_moved(page)
            except (IntegrityError, ValidationError) as error:
                failed[model.__name__] = error
    assert not failed


def test_singleton_page_cannot_be_copied_nor_newsletter_issue_aliased(editor_client, site):
    create_newsletters(site)
    issue = IssuePage.objects.first()
    section = site.about
    issue.get_parent().move(section, pos="last-child")
    page_count = Page.objects.count()
    for page, option, message in (
        (section, "copy_subpages", "qu’une fois"),
        (issue, "alias", "pas avoir d’alias"),
    ):
        page.refresh_from_db()
        form = {"new_title": "Bis", "new_parent_page": page.get_parent().pk, option: "on"}
        assert message in editor_client.post(f"/admin/pages/{page.pk}/copy/", form, follow=True).text
    assert Page.objects.count() == page_count


@pytest.mark.search_index
def test_every_page_type_can_be_restored(full_site):
    """Rows deleted in cascade are restored too: child pages, guideline follow-up, form fields and so on."""
    knowledge_factories.create_draft(full_site)  # A published guideline can be withdrawn but not deleted.
    superuser = factories.UserFactory(is_superuser=True)
    undeletable_types = set()
    restored_types = set()
    for model in get_page_models():
        page = model.objects.exact_type(model).order_by("live", "pk").first()
        if page is None or page.depth == 1:
            continue
        try:
            check_page_deletable(page)
        except BusinessRuleError:
            undeletable_types.add(model)
            continue
        cascaded_rows = {
            model: set(keys) for model, keys in collect_deletions(with_descendants(page)).data.items() if keys
        }
        before = page.serializable_data()
        services.copy_to_trash(record=page, user=superuser)
        page.delete()
        services.restore(record=DeletedRecord.objects.get(), user=superuser)
        assert model.objects.get(pk=page.pk).serializable_data() == before, model
        for related_model, rows in cascaded_rows.items():
            if related_model._meta.label_lower not in REGENERATED_MODELS:
                assert related_model._base_manager.filter(pk__in=[row.pk for row in rows]).count() == len(
                    rows
                ), related_model
        restored_types.add(model)
    assert undeletable_types == {HomePage} and len(restored_types) > 20
