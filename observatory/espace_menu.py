"""The observatory's menu entries and tasks in Mon espace: counts to upload, submissions and reports."""

from django.http import HttpRequest
from django.urls import reverse

from association.membership.espace_menu import is_representative
from association.people.espace.registry import (
    EspacePanel,
    Section,
    cached_per_request,
    register_entry,
    register_espace_panel,
)
from care.espace_menu import can_manage_boards
from cms.core.dated import today
from observatory.activity import rules
from observatory.activity.services import get_boards_to_submit, get_due_fortnight
from observatory.espace import get_user_submissions
from observatory.models import Extract
from observatory.submissions.services import SubmissionLink
from observatory.uploads.directory import get_monitored_boards


@cached_per_request
def has_boards(request: HttpRequest) -> bool:
    return can_manage_boards(request) and get_monitored_boards().visible_to(request.user).exists()


@register_espace_panel(order=37)
def counts_to_deposit(request: HttpRequest) -> EspacePanel | None:
    if not (
        has_boards(request)
        and Extract.objects.filter(received_by=request.user, by_directory_contact=True).exists()
    ):
        return None
    due = get_due_fortnight()
    boards = get_monitored_boards().visible_to(request.user)
    if missing := get_boards_to_submit(due, boards):
        text = f"Les chiffres manquent pour {len(missing)} RCP."
        title = f"Activité des RCP {rules.format_fortnight(due)}"
        return EspacePanel(title, text, reverse("espace_activity_upload"), "Transmettre")
    return None


@register_espace_panel(order=34)
def submissions_to_fill(request: HttpRequest) -> list[EspacePanel] | None:
    if not (is_representative(request) or can_manage_boards(request)):
        return None
    panels = []
    for submission in get_user_submissions(request.user).pending():
        status = f"{submission.get_state_display()}."
        if submission.collection.due_on < today():
            status += " La date limite est passée, mais vous pouvez encore répondre."
        panels.append(
            EspacePanel(
                f"{submission.collection} : {submission.organisation}",
                status,
                SubmissionLink(submission, request.user.person).path,
                "Ouvrir le formulaire",
                submission.collection.due_on,
            )
        )
    return panels


register_entry(
    "Données et rapports", "espace_reports", Section.ORGANISATION, order=44, shown=is_representative
)
register_entry("Activité de mes RCP", "espace_activity", Section.BOARDS, order=45, shown=has_boards)
