"""The new name of an organisation. The events that concern its membership are in association.membership."""

from __future__ import annotations

from association.involvements.events import EventKind
from association.life_events.models import LifeEvent
from association.life_events.registry import EventType, register
from association.organisations.outcomes import CHANGE_PERMISSION, Rename
from association.organisations.services.names import get_name_changes
from cms.core.errors import BusinessRuleError


@register
class Renaming(EventType):
    kind = EventKind.RENAMING
    permission = CHANGE_PERMISSION
    form_class = "association.organisations.backoffice.event_forms.RenamingForm"
    actions = [Rename()]

    def check_event(self, event: LifeEvent) -> None:
        if not get_name_changes(event.record, event.details):
            raise BusinessRuleError("L’organisation porte déjà ce nom.")

    def describe(self, event: LifeEvent) -> str:
        name = event.details.get("display_name") or event.details.get("name")
        return f"Nouveau nom : {name}" if name else self.kind.label
