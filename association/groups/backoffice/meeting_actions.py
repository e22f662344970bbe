"""Actions on the meetings of groups: plan, convene, remind, cancel, attendance, minutes."""

from __future__ import annotations

from typing import Any, cast

from django import forms
from django.db.models import Model
from django.shortcuts import redirect
from django.utils.functional import cached_property
from wagtail.admin import messages

from association.groups.forms import (
    AnswersForm,
    AttendanceForm,
    EditMeetingForm,
    MeetingForm,
    NotesForm,
    PublishMinutesForm,
    RemoveGuestForm,
)
from association.groups.models import GroupMeeting, WorkingGroup
from association.groups.rules.meetings import GroupMeetingAction
from association.groups.services import meetings, recipients
from association.groups.services.attendance import take_attendance
from association.groups.services.minutes import (
    check_has_former_minutes,
    delete_former_minutes,
    get_former_minutes,
    publish_minutes,
)
from association.meetings.backoffice import (
    Addressee,
    BaseCancelView,
    BaseRemindView,
    NotifyInviteesView,
    RecipientListView,
)
from association.meetings.schedule import format_meeting_time
from association.meetings.services import get_location_errors
from association.people.backoffice.fields import PersonField, validate_not_impostor
from cms.backoffice.transitions import ActionView, TransitionView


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
    person = PersonField("Autre participant", required=False)


State = GroupMeeting.State


class PlanMeetingView(ActionView):
    """The action that creates a draft meeting. Nobody is e-mailed yet."""

    model = GroupMeeting
    label = "Préparer une réunion"
    button_label = "Enregistrer"
    permission_required = "add"
    form_class = PlanMeetingForm
    success_message = "la réunion est préparée. La convocation n’est pas encore envoyée."
    consequences = [
        "Aucun e-mail n’est envoyé à cette étape : vous enverrez la convocation ensuite.",
        "Vous pouvez aussi enregistrer une réunion passée et saisir ses présences sans la convoquer.",
    ]

    def get_initial(self):
        group_id = self.request.GET.get("group", "")
        return {"group": group_id} if group_id.isdecimal() else {}

    def perform(self, data):
        return meetings.plan(user=self.request.user, **data)


class MeetingTransitionView(TransitionView):
    """Base view for an action on a meeting. The meeting rules decide whether it is allowed."""

    transition: GroupMeetingAction

    @classmethod
    def guard(cls, meeting: GroupMeeting) -> None:
        meetings.check_action_allowed(meeting, cls.transition)


class HeldMeetingView(MeetingTransitionView):
    """Base view for an action that writes up a meeting, with a HeldMeetingForm."""

    service_argument = "meeting"

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"meeting": self.object}


class BaseNotifyInviteesView(NotifyInviteesView, MeetingTransitionView):
    """An action that e-mails the invitees that `get_invitees(meeting)` returns."""

    get_invitees = staticmethod(recipients.get_invited)

    @cached_property
    def addressees(self) -> list[Addressee]:
        addressees = []
        for invitee in self.get_invitees(self.object):
            person = invitee.person
            details = invitee.get_role_display()
            if invitee.organisation:
                details += f" · {invitee.organisation}"
            addressees.append(
                Addressee(name=str(person), details=details, email=person.preferred_email, phone=person.phone)
            )
        return addressees


class ConveneMeetingView(RecipientListView, BaseNotifyInviteesView):
    slug = "convoquer"
    label = "Convoquer"
    email_opening = "group_convocation_opening"
    icon = "mail"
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

    @property
    def can_send(self) -> bool:
        return bool(self.addressees)

    def get_consequences(self):
        if not self.addressees:
            return [meetings.EMPTY_GROUP_MESSAGE]
        without_email = sum(1 for addressee in self.addressees if not addressee.email)
        sentences = [
            f"Réunion du groupe {self.object.group} : {format_meeting_time(self.object)}.",
            f"{self.email_count_display}.",
            "Chaque e-mail contient l’invitation pour l’agenda et un lien pour répondre.",
        ]
        if without_email:
            is_singular = without_email == 1
            people = "Une personne n’a" if is_singular else f"{without_email} personnes n’ont"
            pronoun = "la" if is_singular else "les"
            sentences.append(
                f"{people} pas d’adresse e-mail : prévenez-{pronoun} par un autre moyen (voir la liste)."
            )
        return sentences


class EditMeetingView(BaseNotifyInviteesView):
    slug = "modifier"
    label = "Modifier la réunion"
    icon = "edit"
    transition = GroupMeetingAction.CHANGE
    service = staticmethod(meetings.change)
    form_class = EditMeetingForm
    success_message = "la réunion est modifiée."
    edits_record = True

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"meeting": self.object}

    def get_consequences(self):
        if self.object.state == State.DRAFT:
            return ["Aucun e-mail n’est envoyé : la réunion n’est pas encore convoquée."]
        return [
            f"Si la date, le lieu ou le lien change, les invités sont prévenus : {self.email_count_display}.",
            "Si l’heure ou la modalité change, les réponses sont effacées et redemandées.",
        ]


class InvitePersonView(BaseNotifyInviteesView):
    slug = "inviter"
    label = "Inviter une personne"
    icon = "user"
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


class RemoveGuestView(BaseNotifyInviteesView):
    slug = "retirer"
    label = "Retirer un invité"
    icon = "user"
    transition = GroupMeetingAction.INVITE
    service = staticmethod(meetings.remove_guest)
    form_class = RemoveGuestForm
    success_message = "l’invitation est retirée."
    consequences = [
        "Seuls les invités extérieurs au groupe sont proposés. Pour retirer un membre, terminez son rôle."
    ]

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"meeting": self.object}


class RecordAnswersView(MeetingTransitionView):
    slug = "reponses"
    label = "Saisir les réponses"
    icon = "edit"
    button_label = "Enregistrer"
    transition = GroupMeetingAction.ANSWER
    service = staticmethod(meetings.record_answers)
    service_argument = "meeting"
    form_class = AnswersForm
    success_message = "les réponses sont enregistrées."
    consequences = [
        "Notez les réponses reçues par e-mail ou par téléphone : leurs auteurs ne seront pas relancés."
    ]
    edits_record = True

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"meeting": self.object}


class RemindInviteesView(BaseRemindView, BaseNotifyInviteesView):
    transition = GroupMeetingAction.REMIND
    service = staticmethod(meetings.remind)
    get_invitees = staticmethod(recipients.get_unanswered)


class CancelMeetingView(BaseCancelView, BaseNotifyInviteesView):
    label = "Annuler la réunion"
    transition = GroupMeetingAction.CANCEL
    service = staticmethod(meetings.cancel)
    success_message = "la réunion est annulée."


class RecordAttendanceView(HeldMeetingView):
    slug = "emarger"
    label = "Émarger"
    icon = "tick-inverse"
    transition = GroupMeetingAction.ATTENDANCE
    service = staticmethod(take_attendance)
    form_class = StaffAttendanceForm
    template_name = "association/groups/backoffice/roll_call.html"
    success_message = "l’émargement est enregistré."
    edits_record = True

    @classmethod
    def is_next_step(cls, meeting: GroupMeeting) -> bool:
        return meeting.state != State.HELD

    def get_consequences(self):
        sentences = [
            "La réunion est marquée comme tenue et les présences sont comptabilisées.",
            "Si aucune case n’est cochée, la personne est considérée comme absente, ou excusée si elle "
            "avait décliné l’invitation.",
        ]
        if self.object.minutes_version and not self.object.has_uploaded_minutes:
            sentences.append("Le compte rendu publié devra être corrigé.")
        return sentences


class EditMeetingNotesView(HeldMeetingView):
    slug = "noter"
    label = "Décisions et compte rendu"
    icon = "list-ol"
    button_label = "Enregistrer"
    transition = GroupMeetingAction.NOTE
    form_class = NotesForm
    template_name = "association/groups/backoffice/notes.html"
    success_message = "les notes sont enregistrées."
    edits_record = True

    @classmethod
    def is_next_step(cls, meeting: GroupMeeting) -> bool:
        return meeting.state == State.HELD and not (meeting.summary or meeting.minutes_version)

    def get_consequences(self):
        sentences = ["Ces informations figureront dans le compte rendu publié."]
        if self.object.minutes_version:
            sentences.append(
                "Le compte rendu déjà publié ne change pas : publiez-en ensuite une version corrigée."
            )
        return sentences

    def perform(self, data):
        return self.form.save(self.request.user)


class PublishMinutesView(HeldMeetingView):
    slug = "publier"
    label = "Publier le compte rendu"
    icon = "doc-full"
    transition = GroupMeetingAction.PUBLISH
    service = staticmethod(publish_minutes)
    form_class = PublishMinutesForm
    form: PublishMinutesForm
    success_message = "le compte rendu est publié."

    def perform(self, data: dict[str, Any]) -> Model | None:
        meeting = super().perform(data)
        messages.info(self.request, self.form.notice)
        return meeting

    @classmethod
    def is_next_step(cls, meeting: GroupMeeting) -> bool:
        return not meeting.minutes_version or meeting.has_outdated_minutes

    def get_consequences(self):
        if self.object.minutes_version:
            return [f"La version {self.object.minutes_version + 1} remplace celle qui est publiée."]
        return [
            "Le compte rendu est disponible dans l’espace des membres du groupe et n’est pas public.",
            "Les membres en recevront le lien demain matin.",
        ]


class FormerMinutesForm(forms.Form):
    versions = forms.TypedMultipleChoiceField(
        label="Versions à supprimer", coerce=int, widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, *args: Any, meeting: GroupMeeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        choices = [(document.version, str(document)) for document in get_former_minutes(meeting)]
        cast(forms.ChoiceField, self.fields["versions"]).choices = choices


class DeleteFormerMinutesView(TransitionView):
    slug = "anciennes-versions"
    label = "Supprimer une ancienne version"
    icon = "bin"
    guard = staticmethod(check_has_former_minutes)
    service = staticmethod(delete_former_minutes)
    service_argument = "meeting"
    form_class = FormerMinutesForm
    is_destructive = True
    success_message = "la suppression est faite."
    consequences = [
        "Supprimez une version du compte rendu si elle contient une information à retirer, comme le nom d’un "
        "patient.",
        "Le fichier est supprimé définitivement, sans passer par la corbeille.",
    ]

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"meeting": self.object}


MEETING_ACTION_VIEWS = (
    ConveneMeetingView,
    RecordAttendanceView,
    EditMeetingNotesView,
    PublishMinutesView,
    EditMeetingView,
    InvitePersonView,
    RemoveGuestView,
    RecordAnswersView,
    RemindInviteesView,
    DeleteFormerMinutesView,
    CancelMeetingView,
)
