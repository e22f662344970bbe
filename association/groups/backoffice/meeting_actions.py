"""Actions on the meetings of groups: plan, convene, remind, cancel, attendance, minutes."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from django import forms
from django.shortcuts import redirect
from django.utils.functional import cached_property
from wagtail.admin import messages

from association.groups.attendance_form import PRESENT_CHOICES, AttendanceForm
from association.groups.models import Decision, GroupMeeting, WorkingGroup
from association.groups.notes_form import BaseMeetingNotesForm, MeetingNotesMixin
from association.groups.rules.meetings import GroupMeetingAction
from association.groups.services import meetings, recipients
from association.groups.services.attendance import take_attendance
from association.groups.services.decisions import get_notes_hash
from association.groups.services.minutes import publish_minutes
from association.meetings.backoffice import (
    Addressee,
    BaseCancelView,
    BaseRemindView,
    MeetingScheduleForm,
    NotifyInviteesView,
    RecipientListView,
)
from association.meetings.schedule import format_meeting_time
from association.meetings.services import get_location_errors
from association.people.backoffice.fields import PersonField, validate_not_impostor
from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.cleaners import max_lines_validator

if TYPE_CHECKING:
    from django.forms import BoundField

    from association.people.models import Person


EXTRA_DECISION_ROWS = 3
#: The number of fields for attendees who are neither invitees nor members of the group.
EXTRA_ATTENDEE_ROWS = 3


class MeetingForm(MeetingScheduleForm):
    field_order = ["group", "title"]

    title = forms.CharField(label="Objet", max_length=150)
    agenda = forms.CharField(
        label="Ordre du jour",
        widget=forms.Textarea(attrs={"rows": 5}),
        validators=[max_lines_validator(200)],
        required=False,
        help_text="Un point par ligne.",
    )

    def clean_agenda(self):
        return self.cleaned_data["agenda"].replace("\r\n", "\n")


class PlanMeetingForm(MeetingForm):
    group = forms.ModelChoiceField(
        label="Groupe", queryset=WorkingGroup.objects.all(), empty_label="Choisir un groupe"
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["group"].queryset = WorkingGroup.objects.running()


class InvitePersonForm(forms.Form):
    person = PersonField(validators=[validate_not_impostor])


class StaffAttendanceForm(AttendanceForm):
    """The attendance form for staff, who can add any person in the database as an attendee."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for number in range(EXTRA_ATTENDEE_ROWS):
            self.fields[f"stranger_{number}"] = PersonField(
                f"Autre personne présente ({number + 1})", required=False
            )
            self.fields[f"manner_{number}"] = forms.ChoiceField(
                label=f"Présence de l’autre personne ({number + 1})",
                choices=PRESENT_CHOICES,
                initial="on_site",
            )

    def extra_attendee_fields(self) -> list[tuple[BoundField, BoundField]]:
        """Return the (person, presence) fields of the extra attendees, for the template."""
        return [
            (self[f"stranger_{number}"], self[f"manner_{number}"]) for number in range(EXTRA_ATTENDEE_ROWS)
        ]

    def get_extra_attendees(self, data: dict[str, Any]) -> list[tuple[Person, str]]:
        attendees = [
            (data[f"stranger_{number}"], data[f"manner_{number}"]) for number in range(EXTRA_ATTENDEE_ROWS)
        ]
        return [(person, presence) for person, presence in attendees if person]


class MinutesForm(BaseMeetingNotesForm):
    """The summary of a meeting, and one row per decision. Empty rows are ignored.

    A bound form has as many rows as were submitted, even if decisions were saved since it was displayed.
    """

    summary = forms.CharField(
        label="Résumé des débats",
        widget=forms.Textarea(attrs={"rows": 10}),
        validators=[max_lines_validator(1000)],
        required=False,
        help_text="N’indiquez aucune donnée de patient.",
    )

    def __init__(self, *args, known: Sequence[tuple[str, str]], **kwargs) -> None:
        super().__init__(*args, **kwargs)
        self.lines = len(known) + EXTRA_DECISION_ROWS
        if self.is_bound:
            submitted = (number for number in range(len(self.data)) if f"text_{number}" in self.data)
            self.lines = max(submitted, default=-1) + 1
        for number in range(self.lines):
            text, method = known[number] if number < len(known) else ("", Decision.Method.CONSENSUS)
            self.fields[f"text_{number}"] = forms.CharField(
                label=f"Décision {number + 1}",
                widget=forms.Textarea(attrs={"rows": 2}),
                validators=[max_lines_validator(50)],
                required=False,
                initial=text,
            )
            self.fields[f"method_{number}"] = forms.ChoiceField(
                label=f"Mode de la décision {number + 1}", choices=Decision.Method, initial=method
            )

    def clean(self):
        data = super().clean()
        if self.errors:
            return data
        decisions = [(data[f"text_{number}"], data[f"method_{number}"]) for number in range(self.lines)]
        return {"notes_hash": data["notes_hash"], "summary": data["summary"], "decisions": decisions}

    def rows(self) -> list[tuple[BoundField, BoundField]]:
        """Return the (text, method) fields of each decision, for the template."""
        return [(self[f"text_{number}"], self[f"method_{number}"]) for number in range(self.lines)]


class PublishMinutesForm(forms.Form):
    def __init__(self, *args, corrects, **kwargs):
        super().__init__(*args, **kwargs)
        if corrects:
            self.fields["correction"] = forms.CharField(
                label="Objet de la correction",
                max_length=300,
                widget=forms.Textarea(attrs={"rows": 3}),
                help_text="Affiché en tête du compte rendu.",
            )


State = GroupMeeting.State


class PlanMeetingView(ActionView):
    """The action that creates a draft meeting. Nobody is e-mailed yet."""

    model = GroupMeeting
    label = "Préparer une réunion"
    permission_required = "add"
    form_class = PlanMeetingForm
    success_message = "la réunion est préparée. La convocation n’est pas encore envoyée."

    def get_initial(self):
        group_id = self.request.GET.get("group", "")
        initial = super().get_initial() | {"mode": GroupMeeting.Mode.MIXED}
        return initial | ({"group": group_id} if group_id.isdecimal() else {})

    def get_consequences(self):
        return [
            "Aucun e-mail n’est envoyé à cette étape : vous enverrez la convocation ensuite.",
            "Vous pouvez aussi enregistrer une réunion passée et saisir ses présences sans la convoquer.",
        ]

    def perform(self, data):
        return meetings.plan(user=self.request.user, **data)


class MeetingTransitionView(TransitionView):
    """Base view for an action on a meeting. The meeting rules decide whether it is allowed."""

    transition = None

    @classmethod
    def is_possible(cls, meeting: GroupMeeting) -> bool:
        return meetings.is_action_allowed(meeting, cls.transition)


class BaseNotifyInviteesView(NotifyInviteesView, MeetingTransitionView):
    """An action that e-mails the invitees that `get_invitees(meeting)` returns."""

    get_invitees = staticmethod(recipients.get_invited)

    @cached_property
    def addressees(self) -> list[Addressee]:
        return [
            Addressee(
                name=str(invitee.person),
                details=invitee.get_role_display()
                + (f" · {invitee.organisation}" if invitee.organisation else ""),
                email=invitee.person.preferred_email,
                phone=invitee.person.phone,
            )
            for invitee in self.get_invitees(self.object)
        ]


class ConveneMeetingView(RecipientListView, BaseNotifyInviteesView):
    slug, label, icon = "convoquer", "Convoquer", "mail"
    transition = GroupMeetingAction.CONVENE
    service = staticmethod(meetings.convene)
    is_primary = True
    get_invitees = staticmethod(recipients.get_invitees_to_convene)
    success_message = "la réunion est convoquée."

    def get(self, request, *args, **kwargs):
        if errors := get_location_errors(self.object):
            messages.warning(request, " ".join(["Complétez la réunion avant de la convoquer.", *errors]))
            return redirect(self.viewset.get_url_name(EditMeetingView.slug), self.object.pk)
        return super().get(request, *args, **kwargs)

    def get_consequences(self):
        without_email = sum(1 for addressee in self.addressees if not addressee.email)
        sentences = [
            f"Réunion du groupe {self.object.group} : {format_meeting_time(self.object)}.",
            f"{self.email_count_display} avec l’invitation pour l’agenda et un lien pour répondre.",
        ]
        if without_email:
            is_singular = without_email == 1
            people, pronoun = (
                ("Une personne n’a", "la") if is_singular else (f"{without_email} personnes n’ont", "les")
            )
            sentences.append(
                f"{people} pas d’adresse e-mail : prévenez-{pronoun} par un autre moyen (voir la liste)."
            )
        return sentences


class EditMeetingView(BaseNotifyInviteesView):
    slug, label, icon = "modifier", "Modifier la réunion", "edit"
    transition = GroupMeetingAction.CHANGE
    service = staticmethod(meetings.change)
    form_class = MeetingForm
    success_message = "la réunion est modifiée."

    def get_initial(self):
        return self.form_class.get_initial_for(self.object)

    def get_consequences(self):
        if self.object.state == State.DRAFT:
            return ["Aucun e-mail n’est envoyé : la réunion n’est pas encore convoquée."]
        return [
            f"{self.email_count_display} pour annoncer le changement ; l’invitation jointe remplace la "
            "précédente.",
            "Si l’heure ou la modalité change, les réponses sont effacées et redemandées.",
        ]


class InvitePersonView(BaseNotifyInviteesView):
    slug, label, icon = "inviter", "Inviter une personne", "user"
    transition = GroupMeetingAction.INVITE
    service = staticmethod(meetings.invite)
    form_class = InvitePersonForm
    success_message = "la personne est ajoutée aux invités."

    def get_consequences(self):
        if self.object.state == State.DRAFT:
            return [
                "La personne recevra la convocation en même temps que le groupe. Aucun e-mail n’est envoyé "
                "pour le moment."
            ]
        return ["La convocation est envoyée immédiatement, à cette personne uniquement."]


class RemindInviteesView(BaseRemindView, BaseNotifyInviteesView):
    transition = GroupMeetingAction.REMIND
    service = staticmethod(meetings.remind)
    get_invitees = staticmethod(recipients.get_unanswered)


class CancelMeetingView(BaseCancelView, BaseNotifyInviteesView):
    label = "Annuler la réunion"
    transition = GroupMeetingAction.CANCEL
    service = staticmethod(meetings.cancel)
    success_message = "la réunion est annulée."


class RecordAttendanceView(MeetingTransitionView):
    slug, label, icon = "emarger", "Émarger", "tick-inverse"
    transition = GroupMeetingAction.ATTENDANCE
    form_class = StaffAttendanceForm
    template_name = "backoffice/groups/roll_call.html"
    success_message = "l’émargement est enregistré."

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"meeting": self.object}

    def get_consequences(self):
        sentences = [
            "La réunion est marquée comme tenue et les présences sont comptabilisées.",
            "Si aucune case n’est cochée, la personne est considérée comme absente, ou excusée si elle "
            "avait décliné l’invitation.",
        ]
        if self.object.minutes_version:
            sentences.append("Le compte rendu publié devra être corrigé.")
        return sentences

    def perform(self, data):
        return take_attendance(meeting=self.object, user=self.request.user, **data)


class EditMeetingNotesView(MeetingNotesMixin, MeetingTransitionView):
    slug, label, icon = "noter", "Décisions et compte rendu", "list-ol"
    transition = GroupMeetingAction.NOTE
    form_class = MinutesForm
    template_name = "backoffice/groups/notes.html"
    success_message = "les notes sont enregistrées."

    def get_form_kwargs(self):
        saved_decisions = [(row.text, row.method) for row in self.object.decisions.all()]
        return super().get_form_kwargs() | {"known": saved_decisions}

    def get_initial(self):
        return {"summary": self.object.summary, "notes_hash": get_notes_hash(self.object)}

    def get_consequences(self):
        sentences = ["Ces informations figureront dans le compte rendu publié."]
        if self.object.minutes_version:
            sentences.append(
                "Le compte rendu déjà publié ne change pas : publiez-en ensuite une version corrigée."
            )
        return sentences

    def perform(self, data):
        return self.write(self.object, data)


class PublishMinutesView(MeetingTransitionView):
    slug, label, icon = "publier", "Publier le compte rendu", "doc-full"
    transition = GroupMeetingAction.PUBLISH
    form_class = PublishMinutesForm
    success_message = "le compte rendu est publié."

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"corrects": bool(self.object.minutes_version)}

    def get_consequences(self):
        if self.object.minutes_version:
            return [
                f"La version {self.object.minutes_version + 1} remplace celle qui est publiée, et indique "
                "en tête l’objet de la correction.",
                "Aucun e-mail n’est envoyé.",
            ]
        return [
            "Le PDF généré contient les présents, l’ordre du jour, le compte rendu, les décisions et les "
            "actions.",
            "Il est disponible dans l’espace des membres du groupe et n’est pas public.",
            "Aucun e-mail n’est envoyé.",
        ]

    def perform(self, data):
        return publish_minutes(meeting=self.object, user=self.request.user, **data)


MEETING_ACTION_VIEWS = (
    ConveneMeetingView,
    RecordAttendanceView,
    EditMeetingNotesView,
    PublishMinutesView,
    EditMeetingView,
    InvitePersonView,
    RemindInviteesView,
    CancelMeetingView,
)
