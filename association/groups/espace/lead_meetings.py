"""Actions of a lead on a meeting: plan, convene, remind, cancel, attendance, minutes."""

from __future__ import annotations

from contextlib import nullcontext
from typing import Any

from django.db import transaction
from django.db.models import Model
from django.forms import BaseForm
from django.shortcuts import get_object_or_404
from django.utils import timezone
from django.utils.functional import cached_property

from association.groups import forms
from association.groups.espace.forms import (
    LeadAttendanceForm,
    LeadDraftMinutesForm,
    LeadMinutesForm,
    PersonLookupForm,
)
from association.groups.espace.lead import LeadActionView, LeadFormView, get_lead_page_url
from association.groups.models import GroupMeeting, WorkingGroup
from association.groups.services import meetings
from association.groups.services.attendance import take_attendance
from association.groups.services.minutes import publish_minutes, save_draft_minutes
from association.meetings.date_poll_views import DatePollMixin
from association.meetings.forms import CancelMeetingForm
from cms.backoffice.views.base import AuthenticatedRequest
from cms.core.errors import BusinessRuleError
from cms.security.rate_limits import is_rate_limited

MAILING_LIMIT_MESSAGE = "Vous avez atteint le nombre maximal d’envois pour aujourd’hui."


class PlanMeetingView(LeadActionView):
    form_class = forms.MeetingForm
    name = "plan"
    anchor = "preparer"
    success_message = "La réunion est en préparation : aucun e-mail n’a été envoyé."

    def perform(self, data):
        meeting = meetings.plan(group=self.group, user=self.request.user, **data)
        self.kwargs["meeting"] = meeting.pk
        if meeting.starts_at <= timezone.now():
            return (
                "La réunion est enregistrée, mais son heure de début est passée : saisissez les présences, "
                "ou corrigez sa date dans « Modifier la réunion »."
            )
        return self.success_message


class GroupDatePollView(DatePollMixin, LeadFormView):
    """The date poll of a group. The chosen date becomes a draft meeting."""

    template_name = "association/groups/espace/date_poll.html"

    @property
    def owner(self) -> WorkingGroup:
        return self.group

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"page_title": "Sondage de dates"}

    def propose_dates(self, form):
        if is_rate_limited(self.request, "group_mailing"):
            raise BusinessRuleError(MAILING_LIMIT_MESSAGE)
        return super().propose_dates(form)

    def get_people(self):
        return [role.person for role in self.group.roles.active().excluding_guests().select_related("person")]

    def plan_meeting(self, **fields):
        if not fields["place"] and not fields["link"]:
            fields["mode"] = GroupMeeting.Mode.MIXED
        meeting = meetings.plan(group=self.group, user=self.request.user, **fields)
        return get_lead_page_url(self.group, "prochaine", meeting.pk)


class LeadMeetingActionView(LeadActionView):
    """An action on one meeting of the group."""

    anchor = "prochaine"

    def get_target(self):
        return self.meeting

    @cached_property
    def meeting(self) -> GroupMeeting:
        return get_object_or_404(self.group.meetings.select_related("group"), pk=self.kwargs["meeting"])


class NotifyInviteesView(LeadMeetingActionView):
    """An action whose service e-mails the invitees, and whose message says how many and who must be phoned.

    It is rate-limited because it may send the lead's own text in the name of the network.
    """

    rate_limit = "group_mailing"

    def perform(self, data):
        result = self.service(meeting=self.meeting, user=self.request.user, **data)
        return f"{self.success_message} : {result}."


class EditMeetingView(LeadMeetingActionView):
    """The action that changes a meeting. Only a change that sends e-mails counts towards the daily limit."""

    request: AuthenticatedRequest
    form_class = forms.EditMeetingForm
    name = "change"
    anchor = "modifier"
    edits_record = True

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"meeting": self.meeting}

    @transaction.atomic
    def perform(self, data: dict[str, Any]) -> str:
        result = meetings.change(meeting=self.meeting, user=self.request.user, **data)
        if not result:
            return "La réunion est modifiée. Aucun e-mail n’a été envoyé."
        if is_rate_limited(self.request, "group_mailing"):
            raise BusinessRuleError(MAILING_LIMIT_MESSAGE)
        return f"La réunion est modifiée : {result}."

    def get_edited_record(self, form: BaseForm) -> Model | None:
        return self.meeting


class ConveneMeetingView(NotifyInviteesView):
    service = staticmethod(meetings.convene)
    success_message = "La réunion est convoquée"


class RemindInviteesView(NotifyInviteesView):
    service = staticmethod(meetings.remind)
    success_message = "Relance"


class RecordAnswersView(LeadMeetingActionView):
    """The action that records the answers that the lead received by e-mail or by telephone."""

    request: AuthenticatedRequest
    form_class = forms.AnswersForm
    name = "answers"
    anchor = "reponses"
    success_message = "Les réponses sont enregistrées."
    edits_record = True

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"meeting": self.meeting}

    def get_edited_record(self, form: BaseForm) -> Model | None:
        return self.meeting

    def perform(self, data: dict[str, Any]) -> None:
        meetings.record_answers(meeting=self.meeting, user=self.request.user, **data)


class InvitePersonView(NotifyInviteesView):
    form_class = PersonLookupForm
    name = "guest"
    anchor = "inviter"
    service = staticmethod(meetings.invite)

    @transaction.atomic
    def perform(self, data):
        data["person"] = self.get_or_create_person(data["person"])
        # As a guest, the lead could still read the meeting after their role ends.
        if data["person"] == self.person:
            raise BusinessRuleError("Vous ne pouvez pas vous inviter vous-même.")
        self.success_message = f"{data['person'].formal_name} est dans la liste des invités"
        return super().perform(data)


class RemoveGuestView(NotifyInviteesView):
    form_class = forms.RemoveGuestForm
    name = "remove_guest"
    anchor = "retirer"
    service = staticmethod(meetings.remove_guest)
    success_message = "L’invitation est retirée"
    # The invitation already counted towards the limit.
    rate_limit = ""

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"meeting": self.meeting}


class CancelMeetingView(NotifyInviteesView):
    form_class = CancelMeetingForm
    name = "cancel"
    anchor = "annuler"
    service = staticmethod(meetings.cancel)
    success_message = "La réunion est annulée"
    # It sends one e-mail, to people whose invitation already counted towards the limit.
    rate_limit = ""


class HeldMeetingView(LeadMeetingActionView):
    """An action that writes up a meeting, with a HeldMeetingForm."""

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"meeting": self.meeting}


class RecordAttendanceView(HeldMeetingView):
    form_class = LeadAttendanceForm
    name = "attendance"
    anchor = "presence"
    success_message = "La feuille de présence est enregistrée."
    edits_record = True

    def get_edited_record(self, form: BaseForm) -> Model | None:
        return self.meeting

    @transaction.atomic
    def perform(self, data):
        data["added"] = [(self.get_or_create_person(named), presence) for named, presence in data["added"]]
        take_attendance(meeting=self.meeting, user=self.request.user, **data)


class BaseMinutesView(HeldMeetingView):
    """The base view of the two buttons of the form for the notes and the minutes."""

    name = "minutes"
    anchor = "compte-rendu"
    edits_record = True

    def get_edited_record(self, form: BaseForm) -> Model | None:
        return self.meeting


class MeetingNotesView(BaseMinutesView):
    form_class = LeadDraftMinutesForm
    success_message = "Les décisions et le résumé des débats sont enregistrés."

    def perform(self, data):
        meeting = self.form.save(self.request.user)
        is_unticked = self.form.has_shown_draft() and not self.form.keeps_draft()
        if data["upload"] or is_unticked:
            meeting = save_draft_minutes(meeting=meeting, upload=data["upload"])
        if meeting.draft_minutes:
            return f"{self.success_message} Votre fichier aussi : il n’est pas encore publié."
        return self.success_message


class PublishMinutesView(BaseMinutesView):
    form_class = LeadMinutesForm
    # Building the PDF may take seconds, during which the lock would block all other edits.
    holds_edit_lock = False
    rate_limit = "group_mailing"

    def perform(self, data):
        meeting = self.form.save(self.request.user)
        file = meeting.draft_minutes.open() if self.form.keeps_draft() else nullcontext(data["upload"])
        with file as upload:
            publish_minutes(
                meeting=meeting,
                upload=upload,
                correction=data.get("correction", ""),
                notify=data.get("notify", False),
                deletes_former=data.get("deletes_former", False),
                user=self.request.user,
            )
        if self.form.has_shown_draft():
            save_draft_minutes(meeting=meeting, upload=None)
        return f"Le compte rendu est publié. {self.form.notice}"
