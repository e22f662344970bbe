"""The meetings section of the lead's page: the next meeting, the last one, and the others."""

from collections.abc import Iterable
from functools import cached_property

from django.conf import settings
from django.forms import Form
from django.utils import timezone

from association.groups import meeting_actions, minutes_actions
from association.groups.espace.forms import LeadAttendanceAction, LeadInviteAction
from association.groups.models import GroupMeeting, Invitee, WorkingGroup
from association.groups.services import recipients
from association.meetings.emails import get_organiser
from association.meetings.services import get_location_errors
from cms.core.errors import get_refusal

State = GroupMeeting.State
MAX_PAST_MEETINGS_SHOWN = 24
NEXT_MEETING_ACTIONS = (
    meeting_actions.ConveneMeetingAction,
    meeting_actions.RecordAnswersAction,
    meeting_actions.RemindInviteesAction,
    meeting_actions.EditMeetingAction,
    LeadInviteAction,
    meeting_actions.RemoveGuestAction,
    meeting_actions.CancelMeetingAction,
)
LAST_MEETING_ACTIONS = (
    LeadAttendanceAction,
    minutes_actions.PublishMinutesAction,
    meeting_actions.EditMeetingAction,
    meeting_actions.CancelMeetingAction,
)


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
    def is_location_missing(self) -> bool:
        """Whether the next meeting lacks its place or its link."""
        return self.next is not None and bool(get_location_errors(self.next))

    @cached_property
    def calendar_reply_email(self) -> str:
        """The address that gets the calendar replies about the next meeting, or "" if the site reads them."""
        if self.next is None or settings.NEWSLETTER_BOUNCE_MAILBOX:
            return ""
        return get_organiser(self.next).email

    def _find_selected(self, meetings: Iterable[GroupMeeting]) -> GroupMeeting | None:
        return next((meeting for meeting in meetings if meeting.pk == self.wanted), None)

    @cached_property
    def invited(self) -> list[Invitee]:
        """The invitees of the next meeting."""
        return list(recipients.get_invited(self.next))

    @property
    def accepted(self) -> list[Invitee]:
        return [row for row in self.invited if row.answer in (Invitee.Answer.ON_SITE, Invitee.Answer.REMOTE)]

    @property
    def declined(self) -> list[Invitee]:
        return [row for row in self.invited if row.answer == Invitee.Answer.NO]

    @property
    def unanswered(self) -> list[Invitee]:
        return [row for row in self.invited if not row.answer]

    def get_forms(self, tab: str) -> dict[str, Form | None]:
        """Return the blank form of each meeting action of a tab by name, or None if it is not allowed now."""
        if tab == "derniere":
            return {action.name: build_form(action, self.last) for action in LAST_MEETING_ACTIONS}
        if tab == "prochaine":
            forms = {action.name: build_form(action, self.next) for action in NEXT_MEETING_ACTIONS}
            return forms | {"plan": meeting_actions.PlanMeetingAction(auto_id="preparer-%s")}
        return {}


def build_form(action: type[meeting_actions.BaseMeetingAction], meeting: GroupMeeting | None) -> Form | None:
    if meeting is None or get_refusal(action.guard, meeting):
        return None
    return action(meeting=meeting, auto_id=f"{action.slug}-%s")
