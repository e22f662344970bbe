"""The base class of the form of each kind of event."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django import forms

from association.life_events.models import LifeEvent
from cms.backoffice.fields import DatePickerField
from cms.core.dated import today

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


class EventForm(forms.Form):
    """What the screen asks of an event before it lists the consequences. `on` cleans to `LifeEvent.on`."""

    #: The template of the fields, if they need more than one below the other. It receives `form`.
    fields_template = ""

    on = DatePickerField("À partir du", initial=today)

    def __init__(self, *args: Any, record: Any, user: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.record = record
        self.user = user

    @classmethod
    def get_initial(cls, event: LifeEvent) -> dict[str, Any]:
        """Return the values with which an event is corrected."""
        return {**event.details, "on": event.on}

    def build_event(self) -> LifeEvent:
        """Return the unsaved event. This may save a person who is named on the spot: a preview rolls back."""
        raise NotImplementedError
