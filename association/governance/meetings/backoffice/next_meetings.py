"""The first panel of a secretary's dashboard: the next meetings, each with what remains to be done."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from association.governance.meetings.rules.meetings import get_convocation_deadline
from association.governance.meetings.services.meeting_state import is_left_open, is_over
from association.governance.meetings.services.quorum import is_quorum_expected
from association.governance.meetings.services.roll_updates import get_roll_changes
from association.governance.models import Meeting
from association.meetings.schedule import format_meeting_time
from cms.backoffice import dashboard
from cms.core import shared_cache
from cms.core.french import format_count, french_date

if TYPE_CHECKING:
    from association.people.models import User


State = Meeting.State
MAX_UPCOMING_MEETINGS = 3
#: The panel is urgent when a convocation must be sent within this period.
URGENT_WITHIN = timedelta(days=3)


@dashboard.register(permission="governance.change_meeting", priority=dashboard.Priority.HIGH)
def get_next_meetings_panel(user: User) -> dashboard.DashboardPanel:
    """Build the panel: today's and overdue meetings first, then those with the nearest deadline."""
    meetings = Meeting.objects.filter(
        Q(state=State.DRAFT, starts_at__gt=timezone.now()) | Q(state__in=(State.CONVENED, State.OPEN))
    )
    today = timezone.localdate()
    to_hold = []
    upcoming = []
    for meeting in sorted(meetings.select_related("body", "rule_set"), key=_get_deadline):
        is_due = meeting.state != State.DRAFT and meeting.day <= today and not meeting.is_consultation
        if is_due:
            to_hold.append(meeting)
        else:
            upcoming.append(meeting)
    late = [
        listed_meeting
        for listed_meeting in upcoming
        if listed_meeting.state == State.DRAFT and _get_deadline(listed_meeting) <= today + URGENT_WITHIN
    ]
    entries = [_make_entry(meeting, _get_console_links(meeting), is_urgent=True) for meeting in to_hold]
    for meeting in upcoming[:MAX_UPCOMING_MEETINGS]:
        entries.append(_make_entry(meeting, _get_task_links(meeting), is_urgent=meeting in late))
    return dashboard.DashboardPanel(
        "Prochaines séances",
        len(to_hold) + len(upcoming),
        reverse("meeting:index", query={"when": "ahead"}),
        is_urgent=bool(to_hold or late),
        entries=entries,
    )


def _make_entry(meeting: Meeting, links: list[tuple[str, str]], *, is_urgent: bool) -> dashboard.PanelEntry:
    title = f"{meeting.body.short_name} : {meeting.title}"
    url = meeting.get_backoffice_url()
    return dashboard.PanelEntry(title, url, format_meeting_time(meeting), links, is_urgent)


def _get_console_links(meeting: Meeting) -> list[tuple[str, str]]:
    label = "Tenir la séance"
    if is_left_open(meeting):
        label = f"Encore ouverte depuis {french_date(meeting.opened_at, 'l j F')} : séance à lever"
    elif is_over(meeting):
        label = "Non ouverte : séance à tenir ou à annuler"
    return [(label, meeting.get_run_url())]


def _get_task_links(meeting: Meeting) -> list[tuple[str, str]]:
    if meeting.is_consultation:
        return [("Suivre la consultation écrite", meeting.get_backoffice_url())]
    if meeting.state == State.DRAFT:
        return [*_get_convocation_links(meeting), *_get_agenda_links(meeting)]
    return [*_get_agenda_links(meeting), *_get_newcomer_links(meeting), *_get_attendance_links(meeting)]


def _get_newcomer_links(meeting: Meeting) -> list[tuple[str, str]]:
    """Return a (label, URL) link if members who joined since the convocation have not been convened."""
    key = f"meeting.newcomers.{meeting.pk}.{timezone.localdate()}"
    count = shared_cache.cached(key, lambda: _count_newcomers(meeting.pk))
    if not count:
        return []
    label = f"{format_count(count, 'membre')} à ajouter aux convoqués"
    return [(label, reverse("meeting:nouveaux", args=[meeting.pk]))]


def _count_newcomers(meeting_id: int) -> int:
    # The meeting is read again, so that the cached count also depends on its date and its rules.
    meeting = Meeting.objects.get(pk=meeting_id)
    return sum(1 for change in get_roll_changes(meeting) if change.is_addition)


def _get_deadline(meeting: Meeting) -> date:
    """Return the last day to convene a draft meeting, or the date of any other meeting."""
    day = meeting.day
    return (
        get_convocation_deadline(day, meeting.rule_set.notice_days) if meeting.state == State.DRAFT else day
    )


def _get_agenda_links(meeting: Meeting) -> list[tuple[str, str]]:
    """Return a (label, URL) link if the agenda is empty or lacks expected documents."""
    items = meeting.items.with_document_count()
    missing_count = sum(item.expects_documents and not item.document_count for item in items)
    if items and not missing_count:
        return []
    label = f"{format_count(missing_count, 'document')} à joindre" if items else "Ordre du jour à rédiger"
    return [(label, reverse("meeting:ordre-du-jour", args=[meeting.pk]))]


def _get_convocation_links(meeting: Meeting) -> list[tuple[str, str]]:
    deadline = _get_deadline(meeting)
    day = french_date(deadline, "l j F")
    late = deadline < timezone.localdate()
    label = f"Délai de convocation passé depuis {day}" if late else f"À convoquer au plus tard {day}"
    return [(label, reverse("meeting:convoquer", args=[meeting.pk]))]


def _get_attendance_links(meeting: Meeting) -> list[tuple[str, str]]:
    """Return a (label, URL) link that gives the number of answers, and whether they make a quorum."""
    answers = (
        meeting.participants.on_roll().filter(is_guest=False).with_answer().values_list("answer", flat=True)
    )
    answered = sum(answer != "" for answer in answers)
    quorum = "quorum attendu" if is_quorum_expected(meeting) else "quorum pas encore assuré"
    return [
        (f"{format_count(answered, 'réponse')} sur {len(answers)}, {quorum}", meeting.get_backoffice_url())
    ]
