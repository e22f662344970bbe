"""The forms of the operations that both staff and a group's lead perform.

The cleaned data of each form are the keyword arguments of its service. An interface only adds its own way
of naming a person: staff search the directory, whereas a lead must know an exact identifier.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from django import forms
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from django.http import QueryDict

from association.groups.models import Decision, GroupMeeting, Invitee
from association.groups.services import recipients
from association.groups.services.decisions import save_meeting_notes
from association.meetings.forms import MeetingScheduleForm, make_notify_field
from cms.backoffice.fields import NativeLastDayField
from cms.backoffice.uploaded_documents import clean_uploaded_document
from cms.core.cleaners import max_lines_validator
from cms.core.dated import today
from cms.core.upload_fields import UploadField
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
MINUTES_EXTENSIONS = (".docx", ".odt", ".pdf")
MINUTES_FORMAT_MESSAGE = "Enregistrez le compte rendu au format Word (.docx, sans macro), .odt ou PDF."


class MeetingForm(MeetingScheduleForm):
    """The form that plans a meeting."""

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
        self.fields[
            "place"
        ].help_text = "Nécessaire pour convoquer, sauf si la réunion est uniquement à distance."
        self.fields[
            "link"
        ].help_text = "Nécessaire pour convoquer, sauf si la réunion est uniquement sur place."

    def clean_agenda(self) -> str:
        return self.cleaned_data["agenda"].replace("\r\n", "\n")

    def is_brought_on_site(self) -> bool:
        """Return whether the choice of « Sur place » is newer than the video link."""
        return False

    def clean(self) -> dict[str, Any]:
        """Keep the mode and the video link in agreement, by following whichever was just entered."""
        data = super().clean()
        if data.get("link") and data.get("mode") == GroupMeeting.Mode.ON_SITE:
            if self.is_brought_on_site():
                data["link"] = ""
            else:
                data["mode"] = GroupMeeting.Mode.MIXED
        return data


class EditMeetingForm(MeetingForm):
    """The form that changes a meeting and, once it is convened, offers to tell the invitees."""

    notify = make_notify_field()

    def __init__(self, *args: Any, meeting: GroupMeeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["notify"].help_text += " Si l’horaire ou la modalité change, ils répondent de nouveau."
        self.meeting = meeting
        self.initial = self.get_initial_for(meeting)
        if meeting.state == GroupMeeting.State.DRAFT:
            del self.fields["notify"]

    def is_brought_on_site(self) -> bool:
        return "mode" in self.changed_data and "link" not in self.changed_data


class AnswersForm(forms.Form):
    """The form that records the answers that invitees gave outside the site, with one field for each."""

    def __init__(self, *args: Any, meeting: GroupMeeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.rows = {f"answer_{invitee.pk}": invitee for invitee in recipients.get_invited(meeting)}
        for name, invitee in self.rows.items():
            blank = [] if invitee.answer else [("", "Sans réponse")]
            self.fields[name] = forms.ChoiceField(
                label=invitee.person.formal_name,
                choices=[*blank, *meeting.answer_choices],
                required=False,
                initial=invitee.answer,
            )

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        return {"answers": {self.rows[name]: data[name] for name in self.changed_data if data.get(name)}}


class GuestField(forms.ModelChoiceField):
    def label_from_instance(self, obj: Invitee) -> str:
        return obj.person.formal_name


class RemoveGuestForm(forms.Form):
    """The form that chooses which guest of a meeting is no longer invited."""

    def __init__(self, *args: Any, meeting: GroupMeeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["guest"] = GuestField(
            label="Personne à retirer",
            queryset=recipients.get_guests(meeting),
            empty_label="Choisissez",
            help_text="Si elle a reçu la convocation, un e-mail retire la réunion de son agenda.",
        )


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

    @property
    def answered_lines(self) -> list[tuple[Invitee, forms.BoundField]]:
        """The lines that are filled in from the invitee's answer."""
        return [(invitee, field) for invitee, field in self.lines if invitee.answer and not invitee.presence]

    @property
    def other_lines(self) -> list[tuple[Invitee, forms.BoundField]]:
        """The lines that are blank, or that show the attendance already recorded."""
        return [(invitee, field) for invitee, field in self.lines if invitee.presence or not invitee.answer]

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if self.errors:
            return data
        chosen = [(invitee, data[name]) for name, invitee in self.rows.items()]
        added = [(invitee.person, presence) for invitee, presence in chosen if not invitee.pk]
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
    """The form that publishes the minutes, from the author's own file or else from the notes."""

    upload = UploadField(
        label="Votre compte rendu",
        required=False,
        widget=forms.FileInput(attrs={"accept": ",".join(MINUTES_EXTENSIONS)}),
        help_text="Word ou PDF, sans aucune donnée de patient. Sans fichier, le site produit "
        "un PDF avec les présences, les décisions et le résumé des débats. Les membres en reçoivent le lien "
        "le lendemain matin.",
    )
    correction = forms.CharField(
        label="Objet de la correction",
        max_length=300,
        required=False,
        help_text="À indiquer si vous ne joignez pas de fichier : il figure en tête du PDF.",
    )
    notify = forms.BooleanField(
        label="Prévenir les membres",
        required=False,
        help_text="Ils recevront un e-mail demain matin. Dans tous les cas, le lien déjà envoyé ouvre la "
        "nouvelle version.",
    )
    deletes_former = forms.BooleanField(
        label="Supprimer définitivement les versions précédentes",
        required=False,
        help_text="Si elles contiennent une information à retirer, comme le nom d’un patient. Sinon, seule "
        "l’équipe du réseau peut encore les lire.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not self.meeting.minutes_version:
            del self.fields["correction"]
            del self.fields["notify"]
            del self.fields["deletes_former"]

    def clean_upload(self) -> UploadedFile | None:
        upload = self.cleaned_data["upload"]
        if not upload:
            return None
        try:
            upload = clean_uploaded_document(upload)
        except ValidationError as error:
            raise ValidationError(MINUTES_FORMAT_MESSAGE) from error
        if not str(upload.name).endswith(MINUTES_EXTENSIONS):
            raise ValidationError(MINUTES_FORMAT_MESSAGE)
        return upload

    def has_file(self) -> bool:
        return bool(self["upload"].data)

    def clean_correction(self) -> str:
        correction = self.cleaned_data["correction"]
        if not correction and not self.has_file():
            raise ValidationError("Champ requis si vous ne joignez pas de fichier.")
        return correction

    @property
    def notice(self) -> str:
        """The French sentences that say how members learn of the minutes that this valid form publishes."""
        if self.cleaned_data.get("notify", True):
            return (
                "Les membres en recevront le lien demain matin, et l’ouvriront sans compte. Ils peuvent le "
                "lire dès maintenant dans Mon espace."
            )
        return "Aucun e-mail n’annonce la correction : le lien des membres ouvre la nouvelle version."


class EndRoleForm(forms.Form):
    on = NativeLastDayField(
        "Jusqu’au",
        initial=today,
        help_text="Dernier jour inclus. Pour un effet immédiat, indiquez la date d’hier.",
    )
