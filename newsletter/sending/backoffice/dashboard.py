"""Dashboard panels for the campaigns that need attention."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from django.db.models import Count, Max, Q, QuerySet
from django.urls import reverse
from django.utils import timezone

from cms.backoffice import dashboard
from newsletter.issues.backoffice import get_new_issue_url
from newsletter.sending.models import Bounce, Campaign

if TYPE_CHECKING:
    from association.people.models import User


State = Campaign.State
POLICY_BOUNCE_PERIOD = timedelta(days=7)


def _build_panel(
    title: str, campaigns: QuerySet[Campaign], *, is_urgent: bool = False
) -> dashboard.DashboardPanel:
    rows = list(campaigns.select_related("issue").defer("html", "text").order_by("-pk"))
    lines = [(row.subject, row.get_backoffice_url()) for row in rows[:5]]
    return dashboard.DashboardPanel(title, len(rows), reverse("campaign:index"), lines, is_urgent=is_urgent)


@dashboard.register(permission="sending.approve_campaign")
def campaigns_to_approve(user: User) -> dashboard.DashboardPanel:
    return _build_panel("Newsletters prêtes à envoyer", Campaign.objects.filter(state=State.PREPARED))


@dashboard.register(permission="sending.approve_campaign", priority=dashboard.Priority.HIGH)
def campaigns_needing_attention(user: User) -> dashboard.DashboardPanel:
    stopped = Q(state=State.PAUSED) & ~Q(pause_reason="")
    waiting = Campaign.objects.filter(Q(state=State.SETTLING) | stopped)
    return _build_panel("Envois suspendus ou à vérifier", waiting, is_urgent=True)


@dashboard.register(permission="sending.approve_campaign")
def refusing_domains(user: User) -> dashboard.DashboardPanel:
    """List the domains whose servers recently refused the sender or the message, in a mailing's bounces."""
    bounces = Bounce.objects.filter(kind=Bounce.Kind.POLICY, at__gte=timezone.now() - POLICY_BOUNCE_PERIOD)
    domains = (
        bounces.values_list("delivery__domain")
        .annotate(total=Count("pk"), campaign=Max("delivery__campaign"))
        .order_by("-total", "delivery__domain")
    )
    lines = [
        (f"{domain} : {total} refus", Campaign(pk=campaign).get_backoffice_url())
        for domain, total, campaign in domains
    ]
    title = "Messageries qui ont refusé la newsletter cette semaine"
    return dashboard.DashboardPanel(title, len(lines), reverse("campaign:index"), lines[:5])


dashboard.register_quick_link(
    "Écrire une newsletter", get_new_issue_url, icon="mail", permission="sending.add_campaign"
)
