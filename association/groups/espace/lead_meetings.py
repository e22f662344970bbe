"""The views through which a lead acts on a meeting, with their daily limits."""

from __future__ import annotations

from typing import Any

from django.db import transaction
from django.db.models import Model
from django.forms import BaseForm
from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from association.groups import meeting_actions, minutes_actions
from association.groups.espace.forms import (
    LeadAttendanceAction,
    LeadInviteAction,
)
from association.groups.espace.lead import LeadActionView
from association.groups.models import GroupMeeting
from cms.core.errors import BusinessRuleError, get_refusal
from cms.security.rate_limits import is_rate_limited

MAILING_LIMIT_MESSAGE = "Vous avez atteint le nombre maximal d’envois pour aujourd’hui."


class PlanMeetingView(LeadActionView):
    form_class = meeting_actions.PlanMeetingAction
    anchor = form_class.slug

    def perform(self, data: dict[str, Any]) -> str | None:
        message = super().perform(data | {"group": self.group})
        self.kwargs["meeting"] = self.form.meeting.pk
        return message


class MeetingActionView(LeadActionView):
    """The view of the BaseMeetingAction that is its `form_class`, on a meeting of the group."""

    form_class: type[meeting_actions.BaseMeetingAction]

    @cached_property
    def anchor(self) -> str:  # type: ignore[override]
        return self.form_class.slug

    @cached_property
    def meeting(self) -> GroupMeeting:
        return get_object_or_404(self.group.meetings.select_related("group"), pk=self.kwargs["meeting"])

    def get_target(self) -> Model:
        return self.meeting

    def get_edited_record(self, form: BaseForm) -> Model:
        return self.meeting

    def get_refusal(self) -> str:
        return super().get_refusal() or get_refusal(self.form_class.guard, self.meeting)

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"meeting": self.meeting}


class MailingView(MeetingActionView):
    """An action that is limited because it sends the lead's own text in the name of the network.

    Cancelling and removing a guest are not: they write to people whose invitation already counted.
    """

    rate_limit = "group_mailing"


class EditMeetingView(MeetingActionView):
    """The view that changes a meeting. Only a change that sends e-mails counts towards the daily limit."""

    @transaction.atomic
    def perform(self, data: dict[str, Any]) -> str | None:
        message = super().perform(data)
        if self.form.notified and is_rate_limited(self.request, "group_mailing"):
            raise BusinessRuleError(MAILING_LIMIT_MESSAGE)
        return message


class InvitePersonView(MailingView):
    @transaction.atomic
    def perform(self, data: dict[str, Any]) -> str | None:
        person = self.get_or_create_person(data["person"])
        # As a guest, the lead could still read the meeting after their role ends.
        if person == self.person:
            raise BusinessRuleError("Vous ne pouvez pas vous inviter vous-même.")
        return super().perform({"person": person})


class RecordAttendanceView(MeetingActionView):
    @transaction.atomic
    def perform(self, data: dict[str, Any]) -> str | None:
        added = [(self.get_or_create_person(named), presence) for named, presence in data["added"]]
        return super().perform(data | {"added": added})


SaveMinutesView = minutes_actions.SaveMinutesAction.build_view(MeetingActionView, anchor="compte-rendu")
MEETING_ACTION_VIEWS = (
    meeting_actions.ConveneMeetingAction.build_view(MailingView),
    meeting_actions.EditMeetingAction.build_view(EditMeetingView),
    LeadInviteAction.build_view(InvitePersonView),
    meeting_actions.RemoveGuestAction.build_view(MeetingActionView),
    meeting_actions.RecordAnswersAction.build_view(MeetingActionView),
    meeting_actions.RemindInviteesAction.build_view(MailingView),
    meeting_actions.CancelMeetingAction.build_view(MeetingActionView),
    LeadAttendanceAction.build_view(RecordAttendanceView),
    minutes_actions.PublishMinutesAction.build_view(MailingView, slug="compte-rendu", anchor="compte-rendu"),
)
