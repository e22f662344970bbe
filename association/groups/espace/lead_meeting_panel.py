"""The meetings section of the lead's page: the next meeting, the last one, and the others."""

from collections.abc import Iterable
from functools import cached_property

from django.conf import settings
from django.forms import Form
from django.utils import timezone

from association.groups import forms
from association.groups.espace.forms import LeadAttendanceForm, LeadMinutesForm, PersonLookupForm
from association.groups.models import GroupMeeting, Invitee, WorkingGroup
from association.groups.rules.meetings import GroupMeetingAction
from association.groups.services import recipients
from association.groups.services.meetings import is_action_allowed
from association.meetings.emails import get_organiser
from association.meetings.forms import CancelMeetingForm
from association.meetings.services import get_location_errors

State = GroupMeeting.State
MAX_PAST_MEETINGS_SHOWN = 24


class LeadMeetingPanel:
    """The data and forms of the meetings section of the lead's page.

    Attributes:
        wanted: The id of a meeting to show instead of the next or the last one.
        at: The current time.
    """

    def __init__(self, group: WorkingGroup, wanted: int | None = None) -> None:
        self.group = group
        self.wanted = wanted
        self.at = timezone.now()

    @cached_property
    def to_come(self) -> list[GroupMeeting]:
        """The draft and convened meetings that have not started, soonest first."""
        rows = self.group.meetings.filter(state__in=(State.DRAFT, State.CONVENED), starts_at__gt=self.at)
        return list(rows.defer("summary").order_by("starts_at", "pk"))

    @cached_property
    def started_meetings(self) -> list[GroupMeeting]:
        """The meetings whose start time has passed, except cancelled ones, latest first."""
        rows = self.group.meetings.exclude(state=State.CANCELLED).filter(starts_at__lte=self.at)
        return list(rows.order_by("-starts_at", "-pk")[:MAX_PAST_MEETINGS_SHOWN])

    @cached_property
    def next(self) -> GroupMeeting | None:
        """The meeting to prepare: the selected one if it is upcoming, otherwise the soonest."""
        return self._find_selected(self.to_come) or (self.to_come[0] if self.to_come else None)

    @cached_property
    def last(self) -> GroupMeeting | None:
        """The meeting to write up: the selected one if it has started, otherwise the latest."""
        return self._find_selected(self.started_meetings) or (
            self.started_meetings[0] if self.started_meetings else None
        )

    @property
    def has_minutes_to_write(self) -> bool:
        """Whether the last meeting lacks up-to-date minutes, and is more recent than the next one is near."""
        if self.last is None or (self.last.has_minutes and not self.last.has_outdated_minutes):
            return False
        return self.next is None or self.at - self.last.starts_at < self.next.starts_at - self.at

    @property
    def has_minutes_to_publish(self) -> bool:
        """Whether the last meeting is held, and its minutes are missing or outdated."""
        return self.last is not None and (self.last.is_awaiting_minutes or self.last.has_outdated_minutes)

    @property
    def is_empty(self) -> bool:
        """Whether there is neither a meeting to show nor a date poll."""
        return not (self.next or self.last or self.group.date_poll_id)

    @property
    def has_selected_meeting_started(self) -> bool:
        return self._find_selected(self.started_meetings) is not None

    @property
    def location_errors(self) -> list[str]:
        """What the next meeting lacks before it can be convened."""
        if self.next is None or self.next.state != State.DRAFT:
            return []
        return get_location_errors(self.next)

    @cached_property
    def calendar_reply_email(self) -> str:
        """The address that gets the calendar replies about the next meeting, or "" if the site reads them."""
        if self.next is None or settings.NEWSLETTER_BOUNCE_MAILBOX:
            return ""
        return get_organiser(self.next).email

    def _find_selected(self, meetings: Iterable[GroupMeeting]) -> GroupMeeting | None:
        return next((meeting for meeting in meetings if meeting.pk == self.wanted), None)

    @cached_property
    def recipients(self) -> list[Invitee]:
        """The people who would be invited if the next meeting were convened."""
        return recipients.get_invitees_to_convene(self.next)

    @property
    def recipients_with_email(self) -> list[Invitee]:
        return [invitee for invitee in self.recipients if invitee.person.preferred_email]

    @property
    def to_call(self) -> list[Invitee]:
        """The recipients who have no e-mail address."""
        return [invitee for invitee in self.recipients if not invitee.person.preferred_email]

    @cached_property
    def invited(self) -> list[Invitee]:
        """The invitees of the next meeting."""
        return list(recipients.get_invited(self.next))

    @property
    def has_guests(self) -> bool:
        """Whether somebody from outside the group is on the list of the next meeting."""
        return self.next is not None and recipients.get_guests(self.next).exists()

    @property
    def accepted(self) -> list[Invitee]:
        return [row for row in self.invited if row.answer in (Invitee.Answer.ON_SITE, Invitee.Answer.REMOTE)]

    @property
    def declined(self) -> list[Invitee]:
        return [row for row in self.invited if row.answer == Invitee.Answer.NO]

    @property
    def unanswered(self) -> list[Invitee]:
        return [row for row in self.invited if not row.answer]

    @property
    def last_actions(self) -> list[str]:
        """The actions that the services allow on the meeting to write up."""
        return [action for action in GroupMeetingAction if is_action_allowed(self.last, action)]

    def get_next_meeting_forms(self) -> dict[str, Form]:
        """Return the blank forms that plan a meeting and prepare the next one, by name."""
        forms_by_name: dict[str, Form] = {"plan": forms.MeetingForm(auto_id="preparer-%s")}
        if self.next:
            forms_by_name["change"] = forms.EditMeetingForm(meeting=self.next, auto_id="modifier-%s")
            forms_by_name["remove_guest"] = forms.RemoveGuestForm(meeting=self.next, auto_id="retirer-%s")
            forms_by_name["cancel"] = CancelMeetingForm(auto_id="annuler-%s")
            forms_by_name["guest"] = PersonLookupForm(auto_id="inviter-%s")
            if self.next.state == State.CONVENED:
                forms_by_name["answers"] = forms.AnswersForm(meeting=self.next, auto_id="reponses-%s")
        return forms_by_name

    def get_last_meeting_forms(self) -> dict[str, Form]:
        """Return the blank forms of the meeting to write up, by name."""
        if self.last is None:
            return {}
        return {
            "attendance": LeadAttendanceForm(meeting=self.last, auto_id="presence-%s"),
            "minutes": LeadMinutesForm(meeting=self.last, auto_id="compte-rendu-%s"),
            "change": forms.EditMeetingForm(meeting=self.last, auto_id="modifier-%s"),
            "cancel": CancelMeetingForm(auto_id="annuler-%s"),
        }
