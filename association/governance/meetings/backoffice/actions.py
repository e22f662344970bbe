"""The base views of the actions on a meeting, and the actions that plan, edit, invite to or cancel one."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django.db.models import Model, prefetch_related_objects
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.widgets.button import Button

from association.governance.meetings.backoffice import forms
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services import agendas, convocation
from association.governance.meetings.services.meeting_emails import (
    Recipient,
    get_expected_recipients,
    merge_recipients,
)
from association.governance.meetings.services.meeting_state import check_action_allowed
from association.governance.models import EX_OFFICIO, GUESTS, Body, Meeting
from association.governance.votes.services.usual_votes import plan_meeting_with_votes
from association.meetings.backoffice import Addressee, NotifyInviteesView
from association.meetings.forms import CancelMeetingForm, describe_cancellation
from association.membership.models import College
from association.people.organisation_links import get_copy_addresses
from cms.backoffice import detail_buttons
from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.french import format_count, format_list

if TYPE_CHECKING:
    from association.people.models import User


State = Meeting.State


class MeetingActionView(TransitionView):
    """The base view of an action on a meeting.

    Attributes:
        meeting_action: The MeetingAction, which determines the states that allow it. An action whose
            service checks more than that sets `guard` instead.
    """

    meeting_action: MeetingAction
    service_argument = "meeting"

    @classmethod
    def guard(cls, meeting: Meeting) -> None:
        check_action_allowed(meeting, cls.meeting_action)


class NotifyParticipantsView(NotifyInviteesView, MeetingActionView):
    """An action that e-mails `recipients`, by default all the participants and the announced deputies."""

    #: Whether the correspondents of the members get a copy.
    sends_copies = True

    @cached_property
    def recipients(self) -> list[Recipient]:
        return get_expected_recipients(self.object)

    @cached_property
    def addressees(self) -> list[Addressee]:
        colleges = dict(College.objects.values_list("pk", "name"))
        members = [recipient.represented_member for recipient in self.recipients]
        prefetch_related_objects([member for member in members if member], "contacts")
        return [_make_addressee(recipient, colleges) for recipient in merge_recipients(self.recipients)]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        if not self.sends_copies:
            return context
        if correspondents := {address for addressee in self.addressees for address in addressee.copies}:
            count = format_count(len(correspondents), "correspondant")
            sentence = f"En copie, sans le lien qui permet de répondre ou de voter : {count}."
            context["consequences"] = [*context["consequences"], sentence]
        return context


def _make_addressee(recipient: Recipient, colleges: dict[int, str]) -> Addressee:
    """Describe a recipient by their name and the member that they represent, under its college."""
    participant = recipient.participant
    person = recipient.person
    heading = GUESTS if participant.is_guest else colleges.get(participant.college_id, EX_OFFICIO)
    if person is None:
        return Addressee(str(participant), "personne ne représente ce membre", "", "", heading)
    names = format_list(str(row) for row in recipient.participants)
    member = "" if names == str(person) else names
    copies: list[str] = []
    if recipient.represented_member and recipient.email:
        for row in recipient.participants:
            if row.organisation:
                copies += get_copy_addresses(row.organisation, recipient.email)
    return Addressee(str(person), member, recipient.email, person.phone, heading, tuple(copies))


class PlanMeetingView(ActionView):
    """The view that creates a meeting as a draft. Nobody is e-mailed yet."""

    model = Meeting
    label = "Préparer une séance"
    permission_required = "add"
    form_class = forms.PlanMeetingForm
    success_message = "la séance est préparée. Relisez son ordre du jour, puis convoquez."
    consequences = [
        "La séance reprend l’ordre du jour habituel de l’instance, que vous pourrez modifier.",
        "Aucun e-mail n’est envoyé à cette étape : vous enverrez la convocation ensuite.",
        "La date n’est pas fixée ? Lancez un « Sondage de dates » depuis la fiche de l’instance.",
        "Pour une séance déjà tenue, indiquez sa date : vous joindrez ensuite son procès-verbal signé.",
    ]

    def get_initial(self):
        chosen = self.request.GET.get("body", "")
        initial = super().get_initial()
        if chosen.isdecimal():
            return initial | {"body": chosen}
        return initial

    def perform(self, data):
        meeting = plan_meeting_with_votes(user=self.request.user, **data)
        if meeting.is_past_end_time:
            self.success_message = "la séance est créée."
        return meeting

    def get_detail_url(self, record):
        """Go on to the agenda, unless the meeting has already been held."""
        return reverse(
            "meeting:inspect" if record.is_past_end_time else "meeting:ordre-du-jour", args=[record.pk]
        )


@detail_buttons.register
def get_plan_meeting_buttons(record: Model, user: User) -> list[Button]:
    """Return the « Préparer une séance » button for the detail page of a body."""
    if not (isinstance(record, Body) and user.has_perm("governance.add_meeting")):
        return []
    url = reverse("meeting:add", query={"body": record.pk})
    return [Button("Préparer une séance", url=url, icon_name="date", priority=15)]


class EditMeetingView(MeetingActionView):
    slug = "modifier"
    label = "Modifier la séance"
    icon = "edit"
    meeting_action = MeetingAction.PREPARE
    form_class = forms.MeetingForm
    success_message = "la séance est modifiée."
    consequences = ["Aucun e-mail n’est envoyé : la séance n’est pas encore convoquée."]
    edits_record = True

    def get_initial(self):
        return self.form_class.get_initial_for(self.object)

    def perform(self, data):
        return agendas.update_draft_meeting(meeting=self.object, user=self.request.user, **data)


class InviteGuestView(NotifyParticipantsView):
    """The action that invites a guest, who attends without a vote."""

    slug = "inviter"
    label = "Ajouter un invité"
    icon = "user"
    guard = staticmethod(convocation.check_can_invite)
    form_class = forms.InviteGuestForm
    service = staticmethod(convocation.invite_guest)
    success_message = "l’invité est ajouté."
    sends_copies = False

    def get_consequences(self):
        sentences = ["Un invité assiste à la séance sans droit de vote et ne compte pas dans le quorum."]
        if self.object.state == State.DRAFT:
            return [
                *sentences,
                "L’invité recevra la convocation en même temps que les membres. Aucun e-mail n’est envoyé "
                "pour le moment.",
            ]
        sent = "La convocation est envoyée immédiatement, à l’invité uniquement."
        return [*sentences, "Aucun e-mail n’est envoyé." if self.object.outside_convocation else sent]


class CancelMeetingView(NotifyParticipantsView):
    slug = "annuler"
    label = "Annuler la séance"
    icon = "cross"
    is_destructive = True
    form_class = CancelMeetingForm
    meeting_action = MeetingAction.CANCEL
    service = staticmethod(convocation.cancel)
    success_message = "la séance est annulée."

    def get_consequences(self) -> list[str]:
        return describe_cancellation(self.object, self.email_count_display)
