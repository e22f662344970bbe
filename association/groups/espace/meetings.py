"""The page of a group meeting for members and invitees, and the lead's forms for a meeting."""

from django import forms
from django.core.exceptions import ValidationError
from django.http import Http404
from django.shortcuts import redirect
from django.views.generic import TemplateView, View

from association.groups import attendance_form
from association.groups.espace.action_messages import perform_and_report
from association.groups.espace.my_tasks import can_answer, get_answer_choices
from association.groups.espace.pages import MeetingPage
from association.groups.espace.person_lookup import PERSON_NOT_FOUND_MESSAGE, find_verified_person
from association.groups.models import Decision, GroupMeeting
from association.groups.notes_form import NotesForm
from association.groups.services.meetings import answer
from association.meetings.schedule import make_datetime_range
from association.people.interest_link_forms import NativeDateField
from cms.core.cleaners import max_lines_validator


class MeetingView(MeetingPage, TemplateView):
    template_name = "groups/espace/meeting.html"

    def get_context_data(self, **kwargs):
        meeting, invitee, inside = self.meeting, self.invitee, self.inside
        return super().get_context_data(**kwargs) | {
            "page_title": meeting.title,
            "meeting": meeting,
            "group": meeting.group,
            "inside": inside,
            "invitee": invitee,
            "answers": get_answer_choices(meeting) if can_answer(meeting, invitee) else [],
            "over": meeting.state == GroupMeeting.State.HELD,
            "decisions": meeting.decisions.all(),
            # Documents are for members only. A guest can read the meeting and its minutes.
            "documents": meeting.documents.all() if inside else [],
        }


class AnswerView(MeetingPage, View):
    """The view that records the user's answer to an invitation."""

    def post(self, request, slug, pk):
        invitee = self.invitee
        if invitee is None:
            raise Http404
        perform_and_report(
            request,
            lambda: answer(invitee=invitee, answer=request.POST.get("answer", ""), user=request.user),
            "Votre réponse est enregistrée. Vous pouvez la modifier jusqu’à la réunion.",
        )
        if self.inside and request.POST.get("back") == "room":
            return redirect("espace_group", slug=slug)
        return redirect("espace_meeting", slug=slug, pk=pk)


# The lead's forms for a meeting: date and place, attendance, decisions.

MAX_DECISIONS = 60
BLANK_DECISIONS = 2


def make_time_field(label: str) -> forms.TimeField:
    widget = forms.TimeInput(attrs={"type": "time"}, format="%H:%M")
    return forms.TimeField(
        label=label, widget=widget, input_formats=["%H:%M", "%H:%M:%S", "%Hh%M", "%H h %M"]
    )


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


class CancelForm(forms.Form):
    reason = forms.CharField(
        label="Motif", max_length=300, help_text="Ce motif figurera dans l’e-mail d’annulation."
    )


class AttendanceForm(attendance_form.AttendanceForm):
    """The attendance form, with one extra attendee identified by exact e-mail address or RPPS number."""

    also = forms.CharField(
        label="Autre participant (adresse e-mail ou n° RPPS)",
        max_length=254,
        required=False,
    )
    also_presence = forms.ChoiceField(
        label="Présence de ce participant", choices=attendance_form.PRESENT_CHOICES, required=False
    )

    def clean(self):
        """Look up the extra attendee only if all the other fields are valid, as `forms.PersonLookupForm`
        does.
        """
        if not self.errors and (text := self.cleaned_data["also"]):
            self.cleaned_data["also"] = find_verified_person(text)
            if self.cleaned_data["also"] is None:
                raise ValidationError({"also": PERSON_NOT_FOUND_MESSAGE})
        return super().clean()

    def others(self, data):
        return [(data["also"], data["also_presence"] or "on_site")] if data["also"] else []


class CorrectionForm(forms.Form):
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
    how = forms.ChoiceField(label="Mode de décision", choices=Decision.How.choices, required=False)


class NumberedDecisionFormSet(forms.BaseFormSet):
    """A formset that numbers its labels, so that screen reader users can tell the decisions apart."""

    def add_fields(self, form, index):
        super().add_fields(form, index)
        if index is not None:
            form.fields["text"].label = f"Décision n° {index + 1}"
            form.fields["how"].label = f"Mode de la décision n° {index + 1}"


DecisionFormSet = forms.formset_factory(
    DecisionForm,
    formset=NumberedDecisionFormSet,
    extra=BLANK_DECISIONS,
    max_num=MAX_DECISIONS,
    absolute_max=MAX_DECISIONS,
    validate_max=True,
)


class MeetingNotesForm(NotesForm):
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
        initial = [{"text": decision.text, "how": decision.how} for decision in decisions]
        self.decisions = DecisionFormSet(
            self.data if self.is_bound else None, initial=initial, prefix="decisions"
        )

    def is_valid(self):
        return super().is_valid() & self.decisions.is_valid()

    def clean(self):
        """Add the decisions as (text, how) pairs. Emptying a text deletes that decision."""
        data = super().clean()
        if self.decisions.is_valid():
            lines = [form.cleaned_data for form in self.decisions.forms]
            data["decisions"] = [
                (line["text"], line["how"] or Decision.How.CONSENSUS) for line in lines if line
            ]
        return data
