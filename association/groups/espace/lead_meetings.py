"""Actions of a lead on a meeting: plan, convene, remind, cancel, attendance, minutes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.forms import Form
from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from association.groups.espace import forms as work_forms
from association.groups.espace import lead_meeting_forms as forms
from association.groups.espace.lead import LeadActionView, LeadFormView, get_lead_page_url
from association.groups.notes_form import MeetingNotesMixin
from association.groups.services import meetings
from association.groups.services.attendance import take_attendance
from association.groups.services.minutes import publish_minutes
from association.meetings.date_poll_views import DatePollMixin
from cms.core.errors import BusinessRuleError
from cms.security.rate_limits import is_rate_limited, too_many_requests

if TYPE_CHECKING:
    from association.groups.models import GroupMeeting, WorkingGroup
    from association.meetings.emails import NotificationResult


def format_notification_message(message: str, result: NotificationResult) -> str:
    """Append to a success message how many e-mails were queued and who must be phoned."""
    return message + (f" : {result}." if result else ".")


class PlanMeetingView(LeadActionView):
    form_class = forms.MeetingForm
    name = "plan"
    anchor = "preparer"
    success_message = "La réunion est en préparation : aucun e-mail n’a été envoyé."

    def perform(self, data):
        meeting = meetings.plan(group=self.group, user=self.request.user, **data)
        self.kwargs["meeting"] = meeting.pk


class GroupDatePollView(DatePollMixin, LeadFormView):
    """The date poll of a group. The chosen date becomes a draft meeting."""

    template_name = "groups/espace/date_poll.html"

    @property
    def owner(self) -> WorkingGroup:
        return self.group

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"page_title": "Sondage de dates"}

    def open_poll(self, form):
        if is_rate_limited(self.request, "group_mailing"):
            raise BusinessRuleError("Vous avez atteint le nombre maximal d’envois pour aujourd’hui.")
        return super().open_poll(form)

    def get_people(self):
        return [role.person for role in self.group.roles.active().excluding_guests().select_related("person")]

    def plan_meeting(self, **fields):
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


class RateLimitedMeetingActionView(LeadMeetingActionView):
    """An action that is rate-limited because it may send the lead's own text in the name of the network."""

    def form_valid(self, form):
        if is_rate_limited(self.request, "group_mailing"):
            return too_many_requests(self.request)
        return super().form_valid(form)


class EditMeetingView(RateLimitedMeetingActionView):
    form_class = forms.MeetingForm
    name = "change"
    anchor = "modifier"

    def perform(self, data):
        result = meetings.change(meeting=self.meeting, user=self.request.user, **data)
        return format_notification_message("La réunion est modifiée", result)


class ConveneMeetingView(RateLimitedMeetingActionView):
    def perform(self, data):
        result = meetings.convene(meeting=self.meeting, user=self.request.user)
        return f"La réunion est convoquée : {result}."


class RemindInviteesView(RateLimitedMeetingActionView):
    def perform(self, data):
        result = meetings.remind(meeting=self.meeting, user=self.request.user)
        return f"Relance : {result}."


class InvitePersonView(RateLimitedMeetingActionView):
    form_class = work_forms.PersonLookupForm
    name = "guest"
    anchor = "inviter"

    def perform(self, data):
        if (
            data["person"] == self.person
        ):  # As a guest, the lead could still read the meeting after their role ends.
            raise BusinessRuleError("Vous ne pouvez pas vous inviter vous-même.")
        result = meetings.invite(meeting=self.meeting, person=data["person"], user=self.request.user)
        return format_notification_message(
            f"{data['person'].formal_name} est dans la liste des invités", result
        )


class CancelMeetingView(LeadMeetingActionView):
    """The action that cancels a meeting.

    It is not rate-limited: it sends one e-mail, to people whose invitation already counted towards the limit.
    """

    form_class = forms.CancelMeetingForm
    name = "cancel"
    anchor = "annuler"

    def perform(self, data):
        result = meetings.cancel(meeting=self.meeting, reason=data["reason"], user=self.request.user)
        if not result.meeting.is_announced:
            return "La réunion est annulée. Aucun e-mail n’est envoyé, car elle n’était pas convoquée."
        return format_notification_message("La réunion est annulée", result)


class RecordAttendanceView(LeadMeetingActionView):
    form_class = forms.AttendanceForm
    name = "attendance"
    anchor = "presence"
    success_message = "La feuille de présence est enregistrée."

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"meeting": self.meeting}

    def perform(self, data):
        take_attendance(meeting=self.meeting, user=self.request.user, **data)


class MeetingNotesView(MeetingNotesMixin, LeadMeetingActionView):
    form_class = forms.MeetingNotesForm
    name = "record"
    anchor = "releve"
    success_message = "Les décisions et le compte rendu sont enregistrés."

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"decisions": self.meeting.decisions.all()}

    def perform(self, data):
        self.write(self.meeting, data)


class PublishMinutesView(RateLimitedMeetingActionView):
    """The action that publishes the minutes. After the first version, it asks what is corrected."""

    name = "minutes"
    anchor = "compte-rendu"
    success_message = "Le compte rendu est publié : les membres en seront informés demain matin."

    @property
    def form_class(self):
        return forms.MinutesCorrectionForm if self.meeting.minutes else Form

    def perform(self, data):
        publish_minutes(meeting=self.meeting, user=self.request.user, **data)
