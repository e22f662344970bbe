"""Support for editing a page that is scheduled for publication, which Wagtail would lock."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import IntegerField
from django.db.models.functions import Cast
from wagtail.locks import BasicLock, ScheduledForPublishLock
from wagtail.models import Page, PageLogEntry, Revision

from cms.core.french import french_date
from cms.site.pages.editing.page_permissions import BasePagePermissionTester

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


RESCHEDULE_HINT = "« Programmer pour publication » remplace la version programmée par votre correction."
SUBMIT_HINT = "Soumettez votre correction : une fois approuvée, elle remplacera la version programmée."


class EditableScheduleLock(ScheduledForPublishLock):
    """A lock that shows the go-live date, but blocks only users whom a manual or workflow lock blocks."""

    def for_user(self, user):
        page = self.object
        if page.locked:
            return BasicLock(page).for_user(user)
        task = page.current_workflow_task
        return task is not None and task.locked_for_user(page, user)

    def get_message(self, user):
        return f"Cette page sera publiée le {self.moment}. {self.get_correction_hint(user)}"

    def get_locked_by(self, user):
        return "Programmée"

    def get_description(self, user):
        return f"Publication le {self.moment}"

    @property
    def moment(self) -> str:
        """The go-live date and time, formatted in French."""
        return french_date(self.object.scheduled_revision.approved_go_live_at, "j F Y à H:i")

    def get_correction_hint(self, user: AbstractUser) -> str:
        return RESCHEDULE_HINT if self.object.permissions_for_user(user).can_publish() else SUBMIT_HINT


class ScheduledPagePermissionTester(BasePagePermissionTester):
    """A permission tester that requires the publish permission to delete or move a scheduled page."""

    def can_delete(self, ignore_bulk=False):
        if not super().can_delete(ignore_bulk=ignore_bulk):
            return False
        return self.can_publish() or not (self.page_locked() or has_scheduled_page(self.page))


def has_scheduled_page(page: Page) -> bool:
    """Return whether the page or one of its descendants is scheduled for publication."""
    scheduled = Revision.page_revisions.filter(approved_go_live_at__isnull=False)
    page_ids = scheduled.values_list(Cast("object_id", IntegerField()))
    return page.get_descendants(inclusive=True).filter(pk__in=page_ids).exists()


class EditableWhenScheduledMixin:
    """A page mixin that allows editing while publication is scheduled. List it before Page in the bases."""

    def permissions_for_user(self, user):
        return ScheduledPagePermissionTester(user, self)

    def get_lock(self):
        lock = super().get_lock()
        return EditableScheduleLock(self) if isinstance(lock, ScheduledForPublishLock) else lock

    def save_revision(self, *args, overwrite_revision=None, **kwargs):
        """Save a revision. Autosave never overwrites a scheduled, submitted or once-published one."""
        if overwrite_revision and self._must_preserve(overwrite_revision):
            overwrite_revision = None
        return super().save_revision(*args, overwrite_revision=overwrite_revision, **kwargs)

    def _must_preserve(self, revision):
        if revision.approved_go_live_at or revision.task_states.exists():
            return True
        return PageLogEntry.objects.filter(page=self, revision=revision, action="wagtail.publish").exists()
