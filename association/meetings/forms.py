"""The forms that all meetings share, in the back office and in Mon espace."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from association.meetings.models import BaseMeeting
from association.meetings.schedule import make_slot
from cms.backoffice.fields import NativeDateField
from cms.core.cleaners import MAX_URL_LENGTH


def make_time_field(label: str, **options: Any) -> forms.TimeField:
    widget = forms.TimeInput(attrs={"type": "time"}, format="%H:%M")
    return forms.TimeField(
        label=label, widget=widget, input_formats=["%H:%M", "%H:%M:%S", "%Hh%M", "%H h %M"], **options
    )


def make_link_field() -> forms.URLField:
    return forms.URLField(
        label="Lien de visioconférence",
        required=False,
        assume_scheme="https",
        max_length=MAX_URL_LENGTH,
    )


def make_notify_field() -> forms.BooleanField:
    """Return the unticked box that announces an edit which would otherwise send no e-mail."""
    return forms.BooleanField(
        label="Prévenir les invités",
        required=False,
        help_text="Un changement de date, de lieu ou de lien leur est toujours annoncé. Les autres "
        "modifications et les nouveaux documents ne le sont que si vous cochez cette case.",
    )


class MeetingScheduleForm(forms.Form):
    """A form for the date, times and place of a meeting. Its cleaned data are fields of the meeting."""

    on = NativeDateField("Date")
    begins = make_time_field("De")
    ends = make_time_field("À")
    mode = forms.ChoiceField(
        label="Modalité", choices=BaseMeeting.Mode, widget=forms.RadioSelect, initial=BaseMeeting.Mode.ON_SITE
    )
    place = forms.CharField(label="Lieu", max_length=200, required=False)
    link = make_link_field()

    @classmethod
    def get_initial_for(cls, meeting: BaseMeeting) -> dict[str, Any]:
        start = timezone.localtime(meeting.starts_at)
        end = timezone.localtime(meeting.ends_at)
        hours = {"on": start.date(), "begins": start.time(), "ends": end.time()}
        return forms.model_to_dict(meeting, list(cls.base_fields)) | hours

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if not self.errors:
            try:
                data |= make_slot(data.pop("on"), data.pop("begins"), data.pop("ends"))._asdict()
            except ValidationError as error:
                self.add_error("ends", error)
        return data


class CancelMeetingForm(forms.Form):
    reason = forms.CharField(
        label="Motif",
        max_length=300,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text="Il figure dans l’e-mail d’annulation.",
    )


def describe_cancellation(meeting: Any, email_count_display: str) -> list[str]:
    """Return the French sentences that say what cancelling a meeting will do."""
    if meeting.state == meeting.State.DRAFT:
        return [f"Aucun e-mail n’est envoyé : la {meeting.noun} n’était pas convoquée."]
    return [
        f"{email_count_display} pour indiquer le motif et retirer le rendez-vous des agendas.",
        f"Une {meeting.noun} annulée ne peut pas être rétablie : il faudra en préparer une autre.",
    ]
