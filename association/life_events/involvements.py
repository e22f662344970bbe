"""The events of a record, in its thread."""

from association.involvements.events import ALL_EVENTS
from association.involvements.registry import (
    Involvement,
    Reading,
    Sentence,
    declare_no_involvement,
    register,
)
from association.life_events.models import LifeEvent
from association.life_events.registry import get_event_type

declare_no_involvement("life_events.Step.successor", reason="The row that passed to them tells it.")


@register
class LifeEvents(Involvement[LifeEvent]):
    code = "life_event"
    label = "Changements de situation"
    model = LifeEvent
    permissions = ("people.change_person",)
    person = ("person",)
    organisation = ("organisation",)
    start = "created_at"
    covers = ("life_events.LifeEvent.successor", "life_events.LifeEvent.new_organisation")
    unaffected_by = ALL_EVENTS

    def describe(self, row: LifeEvent, reading: Reading) -> Sentence:
        return Sentence(get_event_type(row.kind).describe(row))
