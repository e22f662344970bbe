"""The actions that prepare a group's meeting, in the back office and in Mon espace."""

from collections.abc import Callable, Iterable
from functools import cached_property
from typing import Any

from django import forms
from django.utils import timezone

from association.groups.forms import BaseAction, MeetingForm
from association.groups.models import GroupMeeting, Invitee
from association.groups.rules.meetings import GroupMeetingAction
from association.groups.services import meetings, recipients
from association.meetings.emails import NotificationResult
from association.meetings.forms import CancelMeetingForm, describe_cancellation, make_notify_field
from association.meetings.services import get_location_errors, get_reminder_error
from association.people.models import User
from cms.mail.counts import describe_planned_emails

State = GroupMeeting.State


class PlanMeetingAction(BaseAction, MeetingForm):
    """The action that creates a draft, which is then its `meeting`. The view adds `group` to the data."""

    name = "plan"
    slug = "preparer"
    label = "Préparer une réunion"
    button_label = "Préparer la réunion"
    consequences = [
        "Aucun e-mail n’est envoyé à cette étape : vous enverrez la convocation ensuite.",
        "Vous pouvez aussi enregistrer une réunion passée et saisir ses présences sans la convoquer.",
    ]

    def execute(self, data: dict[str, Any], user: User) -> str:
        self.meeting = meetings.plan(user=user, **data)
        if self.meeting.starts_at <= timezone.now():
            return (
                "la réunion est enregistrée, mais son heure de début est passée : saisissez les présences, "
                "ou corrigez sa date dans « Modifier la réunion »."
            )
        return "la réunion est en préparation : aucun e-mail n’a été envoyé."


class BaseMeetingAction(BaseAction):
    """An action on a meeting. Its cleaned data are the keyword arguments of its `service`."""

    transition: GroupMeetingAction
    service: Callable[..., object]
    success_message = ""
    #: Whether the view may hold the edit lock while the action runs. See `EditLockMixin`.
    holds_edit_lock = True

    def __init__(self, *args: Any, meeting: GroupMeeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.meeting = meeting
        #: Who was e-mailed by `execute()`, and who must be told another way.
        self.notified = NotificationResult(meeting)

    @classmethod
    def guard(cls, meeting: GroupMeeting) -> None:
        """Raise BusinessRuleError if the state of the meeting forbids the action."""
        meetings.check_action_allowed(meeting, cls.transition)

    @classmethod
    def is_next_step(cls, meeting: GroupMeeting) -> bool:
        """Return whether this is what to do next, provided that the guard allows it."""
        return False

    @classmethod
    def build_view(cls, base: type, **attributes: object) -> Any:
        """Return the subclass of a view that performs this action, with these other class attributes."""
        shared = ("slug", "label", "button_label", "is_destructive", "edits_record", "holds_edit_lock")
        own = {name: getattr(cls, name) for name in shared}
        return type(f"{cls.__name__}View", (base,), {"form_class": cls, **own, **attributes})

    def execute(self, data: dict[str, Any], user: User) -> str:
        result = self.service(meeting=self.meeting, user=user, **data)
        if isinstance(result, NotificationResult):
            self.notified = result
        return f"{self.success_message} {self.notified}." if self.notified else self.success_message


class BaseNotifyAction(BaseMeetingAction):
    """An action that may e-mail the invitees that `get_invitees(meeting)` returns."""

    get_invitees: Callable[[GroupMeeting], Iterable[Invitee]] = staticmethod(recipients.get_invited)

    @cached_property
    def invitees(self) -> list[Invitee]:
        return list(self.get_invitees(self.meeting))

    @property
    def reachable(self) -> list[Invitee]:
        return [invitee for invitee in self.invitees if invitee.person.preferred_email]

    @property
    def email_count_display(self) -> str:
        return describe_planned_emails(len(self.reachable))

    @property
    def obstacle(self) -> str:
        """Why nothing can be sent now, or "". Unlike the guard, it may query the database."""
        return ""


class ConveneMeetingAction(BaseNotifyAction):
    name = "convene"
    slug = "convoquer"
    label = "Convoquer"
    transition = GroupMeetingAction.CONVENE
    service = staticmethod(meetings.convene)
    get_invitees = staticmethod(recipients.get_invitees_to_convene)
    success_message = "la réunion est convoquée."

    @classmethod
    def is_next_step(cls, meeting: GroupMeeting) -> bool:
        return True

    @property
    def location_error(self) -> str:
        """What must be entered in « Modifier la réunion » first, or ""."""
        if errors := get_location_errors(self.meeting):
            return " ".join(["Complétez la réunion, ou changez sa modalité, avant de la convoquer.", *errors])
        return ""

    @property
    def obstacle(self) -> str:
        return self.location_error if self.invitees else meetings.EMPTY_GROUP_MESSAGE

    def get_consequences(self) -> list[str]:
        if self.obstacle:
            return [self.obstacle]
        sentences = [
            f"{self.email_count_display} à la convocation.",
            "Chaque e-mail contient l’invitation pour l’agenda et un lien pour répondre.",
        ]
        if names := [row.person.formal_name for row in self.invitees if not row.person.preferred_email]:
            sentences.append(f"Sans adresse e-mail, à prévenir autrement : {', '.join(names)}.")
        return sentences


class EditMeetingAction(BaseNotifyAction, MeetingForm):
    name = "change"
    slug = "modifier"
    label = "Modifier la réunion"
    button_label = "Enregistrer les modifications"
    transition = GroupMeetingAction.CHANGE
    service = staticmethod(meetings.change)
    success_message = "la réunion est modifiée."
    edits_record = True

    notify = make_notify_field()

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.initial = self.get_initial_for(self.meeting)
        if self.meeting.state == State.DRAFT:
            del self.fields["notify"]

    def is_brought_on_site(self) -> bool:
        return "mode" in self.changed_data and "link" not in self.changed_data

    def get_consequences(self) -> list[str]:
        if self.meeting.state == State.DRAFT:
            return ["Aucun e-mail n’est envoyé : la réunion n’est pas encore convoquée."]
        return [
            f"{self.email_count_display} si la date, le lieu ou le lien change.",
            "Si l’heure ou la modalité change, les réponses sont effacées et redemandées.",
        ]

    def execute(self, data: dict[str, Any], user: User) -> str:
        message = super().execute(data, user)
        return message if self.notified else f"{message} Aucun e-mail n’a été envoyé."


class InvitePersonAction(BaseMeetingAction):
    """The action that invites one more person. A subclass adds the `person` field."""

    name = "invite"
    slug = "inviter"
    label = "Inviter une personne"
    button_label = "Inviter"
    transition = GroupMeetingAction.INVITE
    service = staticmethod(meetings.invite)

    def get_consequences(self) -> list[str]:
        if self.meeting.state == State.DRAFT:
            return ["La personne recevra la convocation de cette réunion en même temps que le groupe."]
        return ["La convocation de cette réunion est envoyée immédiatement, à cette personne uniquement."]

    def execute(self, data: dict[str, Any], user: User) -> str:
        self.success_message = f"{data['person'].formal_name} est dans la liste des invités."
        return super().execute(data, user)


class GuestField(forms.ModelChoiceField):
    def label_from_instance(self, obj: Invitee) -> str:
        return obj.person.formal_name


class RemoveGuestAction(BaseMeetingAction):
    name = "remove_guest"
    slug = "retirer"
    label = "Retirer un invité"
    button_label = "Retirer l’invitation"
    transition = GroupMeetingAction.INVITE
    service = staticmethod(meetings.remove_guest)
    success_message = "l’invitation est retirée."
    consequences = [
        "Seuls les invités extérieurs sont proposés : un membre reste invité tant qu’il est dans le groupe.",
        "Si la personne a reçu la convocation, un e-mail retire la réunion de son agenda.",
    ]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.guests = recipients.get_guests(self.meeting)
        self.fields["guest"] = GuestField(self.guests, label="Personne à retirer", empty_label="Choisissez")


class RecordAnswersAction(BaseMeetingAction):
    """The action that records the answers that invitees gave outside the site, with one field for each."""

    name = "answers"
    slug = "reponses"
    label = "Saisir les réponses"
    button_label = "Enregistrer les réponses"
    transition = GroupMeetingAction.ANSWER
    service = staticmethod(meetings.record_answers)
    success_message = "les réponses sont enregistrées."
    consequences = [
        "Notez les réponses reçues par e-mail ou par téléphone : leurs auteurs ne seront pas relancés."
    ]
    edits_record = True

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.rows = {f"answer_{invitee.pk}": invitee for invitee in recipients.get_invited(self.meeting)}
        for name, invitee in self.rows.items():
            blank = [] if invitee.answer else [("", "Sans réponse")]
            self.fields[name] = forms.ChoiceField(
                label=invitee.person.formal_name,
                choices=[*blank, *self.meeting.answer_choices],
                required=False,
                initial=invitee.answer,
            )

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        return {"answers": {self.rows[name]: data[name] for name in self.changed_data if data.get(name)}}


class RemindInviteesAction(BaseNotifyAction):
    name = "remind"
    slug = "relancer"
    label = "Relancer"
    button_label = "Relancer les personnes sans réponse"
    transition = GroupMeetingAction.REMIND
    service = staticmethod(meetings.remind)
    get_invitees = staticmethod(recipients.get_unanswered)
    success_message = "la relance est enregistrée."

    @property
    def obstacle(self) -> str:
        return get_reminder_error(self.meeting, self.invitees) or ""

    def get_consequences(self) -> list[str]:
        return [self.obstacle or f"{self.email_count_display} à la relance."]


class CancelMeetingAction(BaseNotifyAction, CancelMeetingForm):
    name = "cancel"
    slug = "annuler"
    label = "Annuler la réunion"
    is_destructive = True
    transition = GroupMeetingAction.CANCEL
    service = staticmethod(meetings.cancel)
    success_message = "la réunion est annulée."

    def get_consequences(self) -> list[str]:
        return describe_cancellation(self.meeting, self.email_count_display)
