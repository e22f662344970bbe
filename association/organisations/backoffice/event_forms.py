"""The form of an organisation's new name."""

from typing import Any

from django import forms

from association.involvements.events import EventKind
from association.life_events.forms import EventForm
from association.life_events.models import LifeEvent
from association.organisations.services.names import NAME_FIELDS
from cms.core.cleaners import normalize_line


class RenamingForm(EventForm):
    field_order = [*NAME_FIELDS, "on"]

    name = forms.CharField(label="Raison sociale", max_length=200)
    display_name = forms.CharField(label="Nom affiché", max_length=200, help_text="Sur le site public.")
    short_name = forms.CharField(label="Sigle", max_length=40, required=False)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for field in NAME_FIELDS:
            self.fields[field].initial = getattr(self.record, field)

    def build_event(self) -> LifeEvent:
        data = self.cleaned_data
        details = {field: normalize_line(data[field]) for field in NAME_FIELDS}
        return LifeEvent(kind=EventKind.RENAMING, on=data["on"], organisation=self.record, details=details)
