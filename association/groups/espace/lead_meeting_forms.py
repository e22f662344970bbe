"""The lead's forms for a meeting: date and place, attendance, decisions."""

from django import forms
from django.core.exceptions import ValidationError

from association.groups import attendance_form
from association.groups.espace.person_lookup import PERSON_NOT_FOUND_MESSAGE, find_verified_person
from association.groups.models import Decision, GroupMeeting
from association.groups.notes_form import BaseMeetingNotesForm
from association.meetings.date_poll_views import make_time_field
from association.meetings.schedule import make_datetime_range
from association.people.interest_link_forms import NativeDateField
from cms.core.cleaners import max_lines_validator

MAX_DECISIONS = 60
BLANK_DECISION_ROWS = 2


class MeetingForm(forms.Form):
    title = forms.CharField(label="Objet", max_length=150)
    day = NativeDateField("Date")
    begins = make_time_field("De")
    ends = make_time_field("À")
    mode = forms.ChoiceField(label="Modalité", choices=GroupMeeting.Mode.choices)
    place = forms.CharField(label="Lieu", max_length=200, required=False)
    link = forms.URLField(
        label="Lien de visioconférence", max_length=200, required=False, assume_scheme="https"
    )
    agenda = forms.CharField(
        label="Ordre du jour",
        required=False,
        max_length=10_000,
        validators=[max_lines_validator(200)],
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="Un point par ligne.",
    )

    def clean(self):
        """Replace the day and the two times with `starts_at` and `ends_at`, which the services take."""
        data = super().clean()
        if data.get("begins") and data.get("ends") and data["ends"] <= data["begins"]:
            self.add_error("ends", "L’heure de fin doit être postérieure à l’heure de début.")
        if not self.errors:
            data["starts_at"], data["ends_at"] = make_datetime_range(
                data.pop("day"), data.pop("begins"), data.pop("ends")
            )
        return data


class CancelMeetingForm(forms.Form):
    reason = forms.CharField(
        label="Motif", max_length=300, help_text="Ce motif figurera dans l’e-mail d’annulation."
    )


class AttendanceForm(attendance_form.AttendanceForm):
    """The attendance form, with one extra attendee identified by exact e-mail address or RPPS number."""

    extra_attendee = forms.CharField(
        label="Autre participant (adresse e-mail ou n° RPPS)",
        max_length=254,
        required=False,
    )
    extra_attendee_presence = forms.ChoiceField(
        label="Présence de ce participant", choices=attendance_form.PRESENT_CHOICES, required=False
    )

    def clean(self):
        """Look up the extra attendee only if all the other fields are valid, as `forms.PersonLookupForm`
        does.
        """
        if not self.errors and (text := self.cleaned_data["extra_attendee"]):
            self.cleaned_data["extra_attendee"] = find_verified_person(text)
            if self.cleaned_data["extra_attendee"] is None:
                raise ValidationError({"extra_attendee": PERSON_NOT_FOUND_MESSAGE})
        return super().clean()

    def get_extra_attendees(self, data):
        return (
            [(data["extra_attendee"], data["extra_attendee_presence"] or "on_site")]
            if data["extra_attendee"]
            else []
        )


class MinutesCorrectionForm(forms.Form):
    """The form that asks what a new version of the minutes corrects."""

    correction = forms.CharField(label="Objet de la correction", max_length=300)


class DecisionForm(forms.Form):
    text = forms.CharField(
        label="Décision",
        required=False,
        max_length=5_000,
        validators=[max_lines_validator(50)],
        widget=forms.Textarea(attrs={"rows": 2}),
    )
    method = forms.ChoiceField(label="Mode de décision", choices=Decision.Method.choices, required=False)


class NumberedDecisionFormSet(forms.BaseFormSet):
    """A formset that numbers its labels, so that screen reader users can tell the decisions apart."""

    def add_fields(self, form, index):
        super().add_fields(form, index)
        if index is not None:
            form.fields["text"].label = f"Décision n° {index + 1}"
            form.fields["method"].label = f"Mode de la décision n° {index + 1}"


class MeetingNotesForm(BaseMeetingNotesForm):
    """The form for the summary of a meeting and its ordered decisions."""

    summary = forms.CharField(
        label="Compte rendu",
        required=False,
        max_length=50_000,
        validators=[max_lines_validator(1000)],
        widget=forms.Textarea(attrs={"rows": 8}),
        help_text="Résumé des débats. N’indiquez aucune donnée de patient.",
    )

    def __init__(self, *args, decisions, **kwargs):
        super().__init__(*args, **kwargs)
        initial = [{"text": decision.text, "method": decision.method} for decision in decisions]
        # Staff may have recorded more decisions than a lead can.
        limit = max(MAX_DECISIONS, len(initial))
        formset_class = forms.formset_factory(
            DecisionForm,
            formset=NumberedDecisionFormSet,
            extra=BLANK_DECISION_ROWS,
            max_num=limit,
            absolute_max=limit,
            validate_max=True,
        )
        self.decisions = formset_class(
            self.data if self.is_bound else None, initial=initial, prefix="decisions"
        )

    def is_valid(self):
        return super().is_valid() & self.decisions.is_valid()

    def clean(self):
        """Add the decisions as (text, method) pairs. Emptying a text deletes that decision."""
        data = super().clean()
        if self.decisions.is_valid():
            lines = [form.cleaned_data for form in self.decisions.forms]
            data["decisions"] = [
                (line["text"], line["method"] or Decision.Method.CONSENSUS) for line in lines if line
            ]
        return data
