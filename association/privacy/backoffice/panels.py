"""The dashboard panels of erasure requests and of the next purges."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.urls import reverse

from association.privacy.models import NOTICE_DAYS, ErasureRequest
from association.privacy.rules import format_time_left, is_request_urgent
from association.privacy.services.expiring import STORED_COUNTS_NAME, count_expiring_people
from association.privacy.services.requests import list_requests_with_mentions
from cms.backoffice import dashboard
from cms.core import precomputed, shared_cache
from cms.core.dated import today as this_day

if TYPE_CHECKING:
    from association.people.models import User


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


@dashboard.register(permission="privacy.decide_erasurerequest", priority=dashboard.Priority.HIGH)
@dashboard.until_changed
def remaining_mentions_panel() -> dashboard.DashboardPanel:
    erasures = list_requests_with_mentions()
    return dashboard.DashboardPanel(
        "Noms encore cités après un effacement",
        len(erasures),
        reverse("erasurerequest:index", query={"state": ErasureRequest.State.DONE}),
        [
            (str(erasure), reverse("erasurerequest:inspect", args=[erasure.pk]))
            for erasure in erasures[: dashboard.MAX_PANEL_LINES]
        ],
    )


@dashboard.register(permission="privacy.change_retentionperiod")
def expiring_people_panel(user: User) -> dashboard.DashboardPanel:
    url = reverse("retention_periods")
    counts = precomputed.load(STORED_COUNTS_NAME).value
    if counts is None:
        counts = shared_cache.cached(f"{STORED_COUNTS_NAME}.{this_day()}", count_expiring_people)
    lines = [(f"{label} : {count}", url) for label, count in counts.items() if count]
    title = f"Personnes effacées d’ici {NOTICE_DAYS} jours, sauf si vous les conservez"
    return dashboard.DashboardPanel(title, sum(counts.values()), url, lines)
