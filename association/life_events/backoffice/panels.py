"""The dashboard panel of the events that wait for somebody."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.life_events.access import get_awaiting_events
from association.life_events.models import LifeEvent
from cms.backoffice import dashboard

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

#: No screen lists these events, so « Toutes les tâches » does.
MAX_PANEL_LINES = 20


@dashboard.register(permission="wagtailadmin.access_admin")
def build_awaiting_panel(user: User) -> dashboard.DashboardPanel | None:
    events = get_awaiting_events(user)
    if not events:
        return None
    return dashboard.build_panel(
        "Changements de situation à traiter",
        events,
        events[0].get_backoffice_url(),
        is_urgent=any(event.refusal for event in events),
        describe=_describe,
        max_lines=MAX_PANEL_LINES,
    )


def _describe(event: LifeEvent) -> str:
    text = f"{event.record} : {event}"
    return f"{text} (non appliqué)" if event.refusal else text
