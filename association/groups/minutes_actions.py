"""The actions that write up a group's meeting, in the back office and in Mon espace."""

from contextlib import nullcontext
from pathlib import PurePath
from typing import Any, cast

from django import forms
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from django.http import QueryDict
from django.utils.text import slugify

from association.groups.meeting_actions import BaseMeetingAction
from association.groups.models import Decision, GroupMeeting, Invitee
from association.groups.rules.meetings import GroupMeetingAction
from association.groups.services import minutes, recipients
from association.groups.services.attendance import take_attendance
from association.groups.services.decisions import save_meeting_notes
from association.people.models import User
from cms.backoffice.uploaded_documents import clean_uploaded_document
from cms.core.cleaners import max_lines_validator
from cms.core.upload_fields import UploadField
from cms.forms.field_values import RowsValues

Presence = Invitee.Presence
#: The presence that is preselected for each answer, so that only the differences need to be entered.
DEFAULT_PRESENCE_BY_ANSWER: dict[str, str] = {
    Invitee.Answer.ON_SITE: Presence.ON_SITE,
    Invitee.Answer.REMOTE: Presence.REMOTE,
    Invitee.Answer.NO: Presence.EXCUSED,
}
BLANK_DECISION_ROWS = 2
CORRECTION_FIELDS = ("correction", "notify", "deletes_former")
MINUTES_EXTENSIONS = (".docx", ".odt", ".pdf")
MINUTES_FORMAT_MESSAGE = "Enregistrez le compte rendu au format Word (.docx, sans macro), .odt ou PDF."


class RecordAttendanceAction(BaseMeetingAction):
    """The action that records the presence of each invitee, and of each other member on that day.

    A subclass adds the optional `person` field, for an attendee who is neither.
    """

    name = "attendance"
    slug = "emarger"
    label = "Émarger"
    button_label = "Enregistrer la présence"
    transition = GroupMeetingAction.ATTENDANCE
    service = staticmethod(take_attendance)
    success_message = "la feuille de présence est enregistrée."
    edits_record = True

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

    @classmethod
    def is_next_step(cls, meeting: GroupMeeting) -> bool:
        return meeting.state != GroupMeeting.State.HELD

    def get_consequences(self) -> list[str]:
        sentences = [
            "La réunion est marquée comme tenue et les présences sont comptabilisées.",
            "Sans case cochée, la personne est absente, ou excusée si elle avait décliné l’invitation.",
        ]
        if self.meeting.minutes_version and not self.meeting.has_uploaded_minutes:
            sentences.append("Le compte rendu publié devra être corrigé.")
        return sentences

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


class NotesForm(BaseMeetingAction):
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

    def save_notes(self, user: User) -> GroupMeeting:
        data = self.cleaned_data
        return save_meeting_notes(
            meeting=self.meeting,
            summary=data["summary"],
            decisions=[(data[text.name], data[method.name]) for text, method in self.rows],
            user=user,
        )


class BaseMinutesAction(NotesForm):
    """The notes and the minutes in one form, so that publishing loses nothing that was typed."""

    name = "minutes"
    edits_record = True

    upload = UploadField(
        label="Votre compte rendu",
        required=False,
        widget=forms.FileInput(attrs={"accept": ",".join(MINUTES_EXTENSIONS)}),
        help_text="Word ou PDF, sans aucune donnée de patient. Sans fichier, le site produit "
        "un PDF avec les présences, les décisions et le résumé des débats.",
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
            for name in CORRECTION_FIELDS:
                del self.fields[name]
        if draft := self.meeting.draft_minutes:
            self.fields["keeps_draft"] = forms.BooleanField(
                label=f"Déjà joint, non publié : {PurePath(draft.name).name}",
                required=False,
                initial=True,
                show_hidden_initial=True,
            )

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

    def keeps_draft(self) -> bool:
        """Return whether the file that was saved without publishing is still the one to publish."""
        return "keeps_draft" in self.fields and self["keeps_draft"].data and not self["upload"].data

    def has_shown_draft(self) -> bool:
        """Return whether the page showed that file. A colleague may have saved it since it was opened."""
        return self.add_initial_prefix("keeps_draft") in self.data


class SaveMinutesAction(BaseMinutesAction):
    """The action that keeps the notes and the file for later. It ignores the fields of a correction."""

    slug = "noter"
    label = "Décisions et compte rendu"
    button_label = "Enregistrer sans publier"
    transition = GroupMeetingAction.NOTE

    @classmethod
    def is_next_step(cls, meeting: GroupMeeting) -> bool:
        is_written = meeting.summary or meeting.draft_minutes or meeting.minutes_version
        return meeting.state == GroupMeeting.State.HELD and not is_written

    def get_consequences(self) -> list[str]:
        if self.meeting.minutes_version:
            return ["Le compte rendu déjà publié ne change pas : publiez-en ensuite une version corrigée."]
        return ["Ces informations figureront dans le compte rendu, quand vous le publierez."]

    def clean_upload(self) -> UploadedFile | None:
        """Validate the file, and give it its own name back, by which its author will recognise it."""
        if not self.cleaned_data["upload"]:
            return None
        stem = PurePath(self.cleaned_data["upload"].name).stem
        upload = cast(UploadedFile, super().clean_upload())
        upload.name = (slugify(stem) or "compte-rendu") + PurePath(str(upload.name)).suffix
        return upload

    def execute(self, data: dict[str, Any], user: User) -> str:
        meeting = self.save_notes(user)
        is_unticked = self.has_shown_draft() and not self.keeps_draft()
        if data["upload"] or is_unticked:
            meeting = minutes.save_draft_minutes(meeting=meeting, upload=data["upload"])
        message = "les décisions et le résumé des débats sont enregistrés."
        if meeting.draft_minutes:
            return f"{message} Le fichier aussi : il n’est pas encore publié."
        return message


class PublishMinutesAction(BaseMinutesAction):
    """The action that publishes the minutes, from the author's own file or else from the notes."""

    slug = "publier"
    label = "Publier le compte rendu"
    transition = GroupMeetingAction.PUBLISH
    # Building the PDF may take seconds, during which the lock would block all other edits.
    holds_edit_lock = False

    @classmethod
    def is_next_step(cls, meeting: GroupMeeting) -> bool:
        return not meeting.minutes_version or meeting.has_outdated_minutes

    def get_consequences(self) -> list[str]:
        if self.meeting.minutes_version:
            return [f"La version {self.meeting.minutes_version + 1} remplace celle qui est publiée."]
        return [
            "Une fois publié, le compte rendu est dans l’espace des membres du groupe. Il n’est pas public.",
            "Les membres en recevront le lien demain matin.",
        ]

    def clean_correction(self) -> str:
        correction = self.cleaned_data["correction"]
        if not (correction or self["upload"].data or self.keeps_draft()):
            raise ValidationError("Champ requis si vous ne joignez pas de fichier.")
        return correction

    def execute(self, data: dict[str, Any], user: User) -> str:
        meeting = self.save_notes(user)
        options = {name: data[name] for name in CORRECTION_FIELDS if name in data}
        file = meeting.draft_minutes.open() if self.keeps_draft() else nullcontext(data["upload"])
        with file as upload:
            minutes.publish_minutes(meeting=meeting, upload=upload, user=user, **options)
        if self.has_shown_draft():
            minutes.save_draft_minutes(meeting=meeting, upload=None)
        if data.get("notify", True):
            return (
                "le compte rendu est publié. Les membres en recevront le lien demain matin, et l’ouvriront "
                "sans compte. Ils peuvent le lire dès maintenant dans Mon espace."
            )
        return "la correction est publiée, sans e-mail : le lien des membres ouvre la nouvelle version."


class DeleteFormerMinutesAction(BaseMeetingAction):
    """The action that deletes former versions. Only staff have it, since a lead cannot read them."""

    slug = "anciennes-versions"
    label = "Supprimer une ancienne version"
    is_destructive = True
    guard = staticmethod(minutes.check_has_former_minutes)
    service = staticmethod(minutes.delete_former_minutes)
    success_message = "la suppression est faite."
    consequences = [
        "Supprimez une version du compte rendu si elle contient une information à retirer, comme le nom d’un "
        "patient.",
        "Le fichier est supprimé définitivement, sans passer par la corbeille.",
    ]

    versions = forms.TypedMultipleChoiceField(
        label="Versions à supprimer", coerce=int, widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        choices = [(document.version, str(document)) for document in minutes.get_former_minutes(self.meeting)]
        cast(forms.ChoiceField, self.fields["versions"]).choices = choices
