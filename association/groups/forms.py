"""The forms of the operations that both staff and a group's lead perform.

The cleaned data of each form are the keyword arguments of its service. An interface only adds its own way
of naming a person: staff search the directory, whereas a lead must know an exact identifier.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from django import forms
from django.http import QueryDict

from association.groups.models import Decision, GroupMeeting, Invitee
from association.groups.services import recipients
from association.groups.services.decisions import save_meeting_notes
from association.meetings.forms import MeetingScheduleForm
from cms.backoffice.fields import NativeLastDayField
from cms.core.cleaners import max_lines_validator
from cms.core.dated import today
from cms.forms.field_values import RowsValues

if TYPE_CHECKING:
    from association.people.models import User

Presence = Invitee.Presence
#: The presence that is preselected for each answer, so that only the differences need to be entered.
DEFAULT_PRESENCE_BY_ANSWER: dict[str, str] = {
    Invitee.Answer.ON_SITE: Presence.ON_SITE,
    Invitee.Answer.REMOTE: Presence.REMOTE,
    Invitee.Answer.NO: Presence.EXCUSED,
}
BLANK_DECISION_ROWS = 2


class MeetingForm(MeetingScheduleForm):
    """The form that plans or changes a meeting."""

    field_order = ["group", "title"]

    title = forms.CharField(label="Objet", max_length=150)
    agenda = forms.CharField(
        label="Ordre du jour",
        required=False,
        max_length=10_000,
        validators=[max_lines_validator(200)],
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="Un point par ligne.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["mode"].initial = GroupMeeting.Mode.MIXED

    def clean_agenda(self) -> str:
        return self.cleaned_data["agenda"].replace("\r\n", "\n")


class HeldMeetingForm(forms.Form):
    """The base of the forms that write up a meeting, whose fields depend on that meeting."""

    def __init__(self, *args: Any, meeting: GroupMeeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.meeting = meeting


class AttendanceForm(HeldMeetingForm):
    """A form with one presence field for each invitee, and for each other member of the group on that day.

    A subclass adds the optional `person` field, for an attendee who is neither.
    """

    presence = forms.ChoiceField(
        label="Présence de ce participant",
        choices=[(choice.value, choice.label) for choice in (Presence.ON_SITE, Presence.REMOTE)],
        required=False,
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        invitees = self.meeting.invitees.select_related("person", "organisation")
        listed = [*invitees, *recipients.get_unlisted_members(self.meeting)]
        self.rows = {f"p{invitee.person_id}": invitee for invitee in listed}
        for name, invitee in self.rows.items():
            self.fields[name] = forms.ChoiceField(
                label=invitee.person.formal_name,
                choices=Presence,
                required=False,
                initial=invitee.presence or DEFAULT_PRESENCE_BY_ANSWER.get(invitee.answer, ""),
                widget=forms.RadioSelect,
            )

    @property
    def lines(self) -> list[tuple[Invitee, forms.BoundField]]:
        """Each invitee, saved or not, with its field."""
        return [(invitee, self[name]) for name, invitee in self.rows.items()]

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if self.errors:
            return data
        chosen = [(invitee, data[name]) for name, invitee in self.rows.items()]
        added = [(invitee.person, presence) for invitee, presence in chosen if presence and not invitee.pk]
        if data["person"]:
            added.append((data["person"], data["presence"] or Presence.ON_SITE))
        return {
            "presences": {invitee.pk: presence for invitee, presence in chosen if invitee.pk},
            "added": added,
        }


def describe_decisions(decisions: list[Decision]) -> list[str]:
    return [f"{decision.text} ({decision.get_method_display().lower()})" for decision in decisions]


class NotesForm(HeldMeetingForm):
    """The summary of a meeting, and one row per decision. Emptying a text deletes that decision.

    A bound form has as many rows as were submitted, until the merge replaces them.
    """

    summary = forms.CharField(
        label="Résumé des débats",
        required=False,
        max_length=50_000,
        validators=[max_lines_validator(1000)],
        widget=forms.Textarea(attrs={"rows": 8}),
        help_text="N’indiquez aucune donnée de patient.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.initial = {"summary": self.meeting.summary}
        saved = list(self.meeting.decisions.all())
        row_count = len(saved) + BLANK_DECISION_ROWS
        if self.is_bound:
            row_count = sum(name.startswith("text_") for name in self.data)
        self._add_rows(row_count, saved)
        self.merged_fields = ["summary"]
        self.merged_rows = RowsValues(
            "Décisions",
            stored=saved,
            submitted=self._get_submitted_decisions(),
            describe_rows=describe_decisions,
            on_replace=self._replace_decisions,
        )

    def _get_submitted_decisions(self) -> list[Decision]:
        decisions = []
        for number in range(self.row_count):
            text = self.data.get(f"text_{number}", "").replace("\r\n", "\n").strip()
            if text:
                decisions.append(Decision(text=text, method=self.data.get(f"method_{number}", "")))
        return decisions

    def _replace_decisions(self, decisions: list[Decision]) -> None:
        self._add_rows(max(self.row_count, len(decisions)), decisions)
        data = cast(QueryDict, self.data).copy()
        for text, method in self.rows:
            data[text.name] = text.initial
            data[method.name] = method.initial
        self.data = data

    def _add_rows(self, row_count: int, saved: list[Decision]) -> None:
        self.row_count = row_count
        for number in range(self.row_count):
            decision = saved[number] if number < len(saved) else Decision()
            self.fields[f"text_{number}"] = forms.CharField(
                label=f"Décision n° {number + 1}",
                required=False,
                max_length=5_000,
                validators=[max_lines_validator(50)],
                widget=forms.Textarea(attrs={"rows": 2}),
                initial=decision.text,
            )
            self.fields[f"method_{number}"] = forms.ChoiceField(
                label=f"Mode de la décision n° {number + 1}", choices=Decision.Method, initial=decision.method
            )

    @property
    def rows(self) -> list[tuple[forms.BoundField, forms.BoundField]]:
        """The (text, method) fields of each decision."""
        return [(self[f"text_{number}"], self[f"method_{number}"]) for number in range(self.row_count)]

    def save(self, user: User) -> GroupMeeting:
        data = self.cleaned_data
        return save_meeting_notes(
            meeting=self.meeting,
            summary=data["summary"],
            decisions=[(data[text.name], data[method.name]) for text, method in self.rows],
            user=user,
        )


class PublishMinutesForm(HeldMeetingForm):
    """The form that asks what a new version of the minutes corrects. It is empty for the first version."""

    correction = forms.CharField(
        label="Objet de la correction", max_length=300, help_text="Affiché en tête du compte rendu."
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not self.meeting.minutes_version:
            del self.fields["correction"]


class EndRoleForm(forms.Form):
    on = NativeLastDayField(
        "Jusqu’au",
        initial=today,
        help_text="Dernier jour inclus. Pour un effet immédiat, indiquez la date d’hier.",
    )
