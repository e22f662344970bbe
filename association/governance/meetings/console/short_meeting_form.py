"""The single form of a small meeting: attendance, officers, notes and the texts to vote on."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from django import forms
from django.db.models import Prefetch, prefetch_related_objects

from association.governance.meetings.console.officers import CURRENT_USER_VALUE
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import is_action_allowed
from association.governance.meetings.services.minutes import check_takes_notes
from association.governance.meetings.services.minutes_approval import get_proposed_text
from association.governance.models import AgendaItem, Answer, ItemKind, Meeting, Resolution
from association.governance.votes.console.votes import ResolutionStatus
from association.governance.votes.count_entry import MAX_VOTE_COUNT
from association.records.names import normalize_for_search
from cms.core.errors import get_refusal

if TYPE_CHECKING:
    from association.governance.meetings.console.live_state import LiveMeeting
    from association.governance.meetings.console.participants import ParticipantLine


@dataclass(frozen=True)
class AttendanceRow:
    """The fields of a participant. `attendee` and `remote` are None where there is nothing to choose."""

    line: ParticipantLine
    present: forms.BoundField
    attendee: forms.BoundField | None
    remote: forms.BoundField | None
    meeting: Meeting

    @property
    def is_left_to_tick(self) -> bool:
        """Whether « Tous présents » would check the participant in. It leaves a proxy as it is."""
        return not (self.line.presence or self.line.proxy)

    @property
    def can_give_proxy(self) -> bool:
        is_absent_voter = not self.line.presence and self.line.participant.has_vote
        return is_absent_voter and self.meeting.rule_set.proxy_cap > 0


@dataclass(frozen=True)
class TextRow:
    """The fields of a text still to be voted on. `resolution` is None for a new text."""

    item: AgendaItem
    resolution: Resolution | None
    text: forms.BoundField
    against: forms.BoundField
    abstentions: forms.BoundField


@dataclass(frozen=True)
class ItemRow:
    """An agenda item. `statuses` holds its elections and the texts that can no longer be edited."""

    item: AgendaItem
    notes: forms.BoundField | None
    statuses: list[ResolutionStatus]
    texts: list[TextRow]

    @property
    def has_resolutions(self) -> bool:
        return bool(self.statuses) or any(text.resolution for text in self.texts)

    @property
    def has_election_to_prepare(self) -> bool:
        if self.item.kind != ItemKind.ELECTION or self.statuses:
            return False
        meeting = self.item.meeting
        return not meeting.closed_at and meeting.state != Meeting.State.CANCELLED


class ShortMeetingForm(forms.Form):
    """The fields that the state of the meeting allows.

    The view merges it with what others did meanwhile, such as checking in from their own link, so
    `changed_data` holds only what this user changed.
    """

    def __init__(self, *args, live_meeting: LiveMeeting, **kwargs):
        super().__init__(*args, **kwargs)
        self.meeting = live_meeting.meeting
        lines = [line for line in live_meeting.roll.lines if line.presence or line.expected_attendee]
        lines.sort(key=_get_name_order)
        self.attendance = [self._add_attendance(line) for line in lines if live_meeting.is_check_in_open]
        if live_meeting.is_check_in_open:
            self._add_officers(live_meeting, lines)
        resolutions = Resolution.objects.exclude(state=Resolution.State.WITHDRAWN)
        prefetch_related_objects(
            live_meeting.items,
            "documents",
            Prefetch("resolutions", resolutions.prefetch_related("ballots", "written_votes")),
        )
        self.items = [self._add_item(item) for item in live_meeting.items]

    @property
    def has_rows_to_tick(self) -> bool:
        return any(row.is_left_to_tick for row in self.attendance)

    def _add(self, name: str, field_class: type[forms.Field], **options) -> forms.BoundField:
        self.fields[name] = field_class(required=False, **options)
        return self[name]

    def _add_attendance(self, line: ParticipantLine) -> AttendanceRow:
        presence = line.presence
        attendee = None
        remote = None
        present = self._add(f"present_{line.pk}", forms.BooleanField, initial=presence is not None)
        if len(line.possible_attendees) > 1 and not line.delegate:
            attendee = self._add(
                f"attendee_{line.pk}",
                forms.ChoiceField,
                label=line.title,
                choices=[(person.pk, f"{person}, {role}") for person, role in line.possible_attendees],
                initial=presence.person_id if presence else line.expected_person.pk,
            )
        if self.meeting.mode == Meeting.Mode.MIXED:
            is_remote = presence.remote if presence else line.participant.answer == Answer.Kind.REMOTE
            remote = self._add(f"remote_{line.pk}", forms.BooleanField, initial=is_remote)
        return AttendanceRow(line, present, attendee, remote, self.meeting)

    def _add_officers(self, live_meeting: LiveMeeting, lines: list[ParticipantLine]) -> None:
        """Add the chair and the secretary. They are chosen by participant, who may not be checked in yet."""
        names = {}
        for line in lines:
            attendee = (line.presence.person or line.presence.delegate) if line.presence else None
            names[line.pk] = str(attendee or line.title)
        participant_ids = {line.presence.pk: line.pk for line in lines if line.presence}
        is_running = live_meeting.is_running
        no_chair_label = "Choisir…" if is_running else "Selon les fonctions des présents"
        members = [(line.pk, names[line.pk]) for line in lines if not line.participant.is_guest]
        initial_chair = None
        if live_meeting.chair or not is_running:
            initial_chair = participant_ids.get(live_meeting.proposed_chair)
        self._add(
            "chair",
            forms.ChoiceField,
            label="Présidence de séance",
            choices=[("", no_chair_label), *members],
            initial=initial_chair,
        )
        no_secretary_label = "Selon les fonctions des présents"
        if live_meeting.secretary and live_meeting.secretary.presence_id is None:  # A member of staff.
            no_secretary_label = live_meeting.secretary.name
        self._add(
            "secretary",
            forms.ChoiceField,
            label="Secrétariat de séance",
            choices=[
                ("", no_secretary_label),
                (CURRENT_USER_VALUE, "Vous-même"),
                *names.items(),
            ],
            initial=participant_ids.get(live_meeting.proposed_secretary),
        )

    def _add_item(self, item: AgendaItem) -> ItemRow:
        meeting = self.meeting
        notes = None
        if not get_refusal(check_takes_notes, meeting):
            widget = forms.Textarea(attrs={"rows": 2})
            notes = self._add(
                f"notes_{item.pk}", forms.CharField, label=item.title, initial=item.notes, widget=widget
            )
        statuses = [ResolutionStatus(resolution) for resolution in item.resolutions.all()]
        if item.kind != ItemKind.DECISION or not is_action_allowed(meeting, MeetingAction.PREPARE_VOTE):
            return ItemRow(item, notes, statuses, [])
        unvoted = [status.resolution for status in statuses if not status.ballots]
        texts = [self._add_text(item, resolution) for resolution in [*unvoted, None]]
        return ItemRow(item, notes, [status for status in statuses if status.ballots], texts)

    def _add_text(self, item: AgendaItem, resolution: Resolution | None) -> TextRow:
        key = resolution.pk if resolution else f"new_{item.pk}"
        text = self._add(
            f"text_{key}",
            forms.CharField,
            label=f"Décision sur « {item.title} »",
            initial=resolution.text if resolution else get_proposed_text(item),
            max_length=4000,
            widget=forms.Textarea(attrs={"rows": 2}),
        )
        limits = {"min_value": 0, "max_value": MAX_VOTE_COUNT}
        against = self._add(f"against_{key}", forms.IntegerField, **limits)
        abstentions = self._add(f"abstentions_{key}", forms.IntegerField, **limits)
        return TextRow(item, resolution, text, against, abstentions)

    def get_value(self, field: forms.BoundField) -> object:
        """Return the cleaned value of a field, with the line endings that are stored."""
        value = self.cleaned_data[field.name]
        return value.replace("\r\n", "\n") if isinstance(value, str) else value

    def is_changed(self, *fields: forms.BoundField | None) -> bool:
        return any(field.name in self.changed_data for field in fields if field is not None)


def _get_name_order(line: ParticipantLine) -> tuple[bool, str]:
    """Return the key that sorts the attendance list by last name, with the guests last."""
    person = line.participant.person
    name = f"{person.last_name} {person.first_name}" if person and line.is_shown_as_person else line.title
    return line.participant.is_guest, normalize_for_search(name)
