"""Workflow fixes, so that an editor who corrects a page and approves it approves the corrected revision.

An approval applies to one revision (WAGTAIL_WORKFLOW_REQUIRE_REAPPROVAL_ON_EDIT). By default, Wagtail saves
the correction as a new revision, approves the submitted one, and asks for approval again.
"""

from django.db.models.signals import pre_save
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from wagtail.admin import messages
from wagtail.models import Page, TaskState

from cms.core.french import french_date
from cms.core.primary_keys import parse_pk


def connect_signals() -> None:
    """Connect the signal receiver. Called when Django starts."""
    pre_save.connect(approve_corrected_revision, sender=TaskState, dispatch_uid="editorial.follow_correction")


def approve_corrected_revision(sender, instance, raw=False, **kwargs):
    """Point an approval at the latest revision before it is saved, if the approver wrote that revision."""
    if raw or instance.status != TaskState.STATUS_APPROVED or not instance.finished_by_id:
        return
    latest = instance.workflow_state.content_object.get_latest_revision()
    if latest is not None and latest.user_id == instance.finished_by_id:
        instance.revision = latest


def block_stale_approval(request: HttpRequest, page: Page) -> HttpResponse | None:
    """Redirect an approval back to the editor if another user saved the page since it was loaded.

    The approver's own revisions are ignored, because autosave creates them while the page is open.
    """
    loaded_revision_id = parse_pk(request.POST.get("loaded_revision_id", ""))
    if request.POST.get("workflow-action-name") != "approve" or not loaded_revision_id:
        return None
    if not page.revisions.filter(pk__gt=loaded_revision_id).exclude(user=request.user).exists():
        return None
    messages.error(request, "La page n’a pas été approuvée : elle a changé depuis son ouverture. Relisez-la.")
    return redirect("wagtailadmin_pages:edit", page.pk)


def show_approval_result(request: HttpRequest, page: Page) -> None:
    """Show whether an approved page is now published or scheduled. Wagtail only says that it was saved."""
    if request.POST.get("workflow-action-name") != "approve":
        return
    page = Page.objects.get(pk=page.pk)
    if page.current_workflow_state is not None:
        return  # Another approval is still needed.
    if page.scheduled_revision:
        go_live_display = french_date(page.scheduled_revision.approved_go_live_at, "j F Y à H:i")
        messages.success(request, f"La page est approuvée. Elle sera publiée le {go_live_display}.")
    elif page.live and not page.has_unpublished_changes:
        messages.success(request, "La page est approuvée et publiée.")
