"""The dashboard panel of pending erasure requests, and their section on a person's detail page."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils import timezone

from association.people.backoffice import sections
from association.privacy.models import ErasureRequest
from association.privacy.rules import format_time_left, is_request_urgent
from cms.backoffice import dashboard
from cms.backoffice.display import link_to_record
from cms.backoffice.views.inspection import TableSection
from cms.core.dated import today as this_day

if TYPE_CHECKING:
    from association.people.models import Person, User


@dashboard.register(permission="privacy.decide_erasurerequest", priority=dashboard.Priority.HIGH)
def pending_erasures_panel(user: User) -> dashboard.DashboardPanel:
    pending = ErasureRequest.objects.filter(state=ErasureRequest.State.WAITING).order_by("due_on", "pk")
    soonest = list(pending[:5])
    return dashboard.DashboardPanel(
        "Demandes d’effacement à traiter",
        pending.count(),
        reverse("erasurerequest:index", query={"state": ErasureRequest.State.WAITING}),
        [
            (
                f"{erasure_request} : {format_time_left(erasure_request.due_on, this_day())}",
                reverse("erasurerequest:inspect", args=[erasure_request.pk]),
            )
            for erasure_request in soonest
        ],
        is_urgent=any(is_request_urgent(erasure_request.due_on, this_day()) for erasure_request in soonest),
    )


@sections.register_section
def erasure_requests_section(person: Person, user: User) -> TableSection | None:
    if not user.has_perm("privacy.view_erasurerequest"):
        return None
    rows = [
        [
            link_to_record(request),
            timezone.localdate(request.requested_at),
            request.get_state_display(),
            request.due_on,
        ]
        for request in person.erasure_requests.all()
    ]
    headings = ["Demande", "Reçue le", "Statut", "Échéance"]
    return TableSection("Demandes d’effacement", headings, rows, tab="Données personnelles") if rows else None
