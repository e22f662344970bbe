"""Page permissions of guidelines, which are published and withdrawn only by dedicated actions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.apps import apps
from django.db.models import Q

from cms.site.pages.editing.page_permissions import BasePagePermissionTester
from knowledge.guidelines.rules import State

if TYPE_CHECKING:
    from wagtail.models import Page


class GuidelinePagePermissions(BasePagePermissionTester):
    def can_publish(self):
        return False

    def can_unpublish(self):
        return False

    def can_submit_for_moderation(self):
        return False

    def can_copy(self):
        return False

    def can_set_view_restrictions(self):
        return super().can_publish()

    def can_delete(self, ignore_bulk=False):
        """Forbid deleting a guideline that has been published: it must be withdrawn instead."""
        lifecycle = getattr(self.page.specific_deferred, "lifecycle", None)
        published = lifecycle is not None and lifecycle.is_published
        return not published and super().can_delete(ignore_bulk=ignore_bulk)


class GuidelineIndexPagePermissions(BasePagePermissionTester):
    """The permissions of the guideline index, under which pages can only be created as drafts."""

    def can_publish_subpage(self):
        return False

    def can_delete(self, ignore_bulk=False):
        """Forbid deleting the index while it contains guidelines in review, validated or published."""
        return not has_protected_guidelines(self.page) and super().can_delete(ignore_bulk=ignore_bulk)


def has_protected_guidelines(page: Page) -> bool:
    """Return whether a guideline in this subtree is in review, is validated, or was ever published.

    The files of such a guideline are only locked while the page exists (knowledge/validated_files.py).
    """
    lifecycles = apps.get_model("knowledge", "GuidelineLifecycle").objects
    protected = Q(state__in=[*State.review_states(), State.VALIDATED]) | Q(current_version__isnull=False)
    return lifecycles.filter(protected, page__path__startswith=page.path).exists()
