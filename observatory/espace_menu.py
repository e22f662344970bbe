"""The observatory's menu entries and tasks in Mon espace: counts to upload, and reports."""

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
from observatory.activity import rules
from observatory.activity.services import get_boards_to_submit, get_due_fortnight
from observatory.models import Extract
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


register_entry(
    "Données et rapports", "espace_reports", Section.ORGANISATION, order=44, shown=is_representative
)
register_entry("Activité de mes RCP", "espace_activity", Section.BOARDS, order=45, shown=has_boards)
