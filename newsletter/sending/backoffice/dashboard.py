"""Dashboard panels for the campaigns that need attention."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from django.db.models import Count, Max, Q
from django.urls import reverse
from django.utils import timezone

from cms.backoffice import dashboard
from newsletter.issues.backoffice import get_new_issue_url
from newsletter.sending.models import Bounce, Campaign

if TYPE_CHECKING:
    from association.people.models import User


State = Campaign.State
POLICY_BOUNCE_PERIOD = timedelta(days=7)


@dashboard.register(permission="sending.view_campaign", priority=dashboard.Priority.HIGH)
def campaigns_needing_attention(user: User) -> dashboard.DashboardPanel:
    stopped = Q(state=State.PAUSED) & ~Q(pause_reason="")
    waiting = Campaign.objects.filter(Q(state=State.SETTLING) | stopped)
    rows = list(waiting.defer("html", "text").order_by("-pk"))
    lines = [(row.subject, row.get_backoffice_url()) for row in rows[:5]]
    title = "Envois suspendus ou à vérifier"
    return dashboard.DashboardPanel(title, len(rows), reverse("campaign:index"), lines, is_urgent=True)


@dashboard.register(permission="sending.view_campaign")
def refusing_domains(user: User) -> dashboard.DashboardPanel:
    """List the domains whose servers recently refused the sender or the message, in a mailing's bounces."""
    bounces = Bounce.objects.filter(kind=Bounce.Kind.POLICY, at__gte=timezone.now() - POLICY_BOUNCE_PERIOD)
    bounces = bounces.filter(delivery__campaign__in=Campaign.objects.readable_by(user))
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
    "Écrire une newsletter", get_new_issue_url, icon="mail", permission="sending.approve_campaign"
)
