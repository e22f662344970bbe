"""Two years of past meetings of the governing bodies, including an assembly without a quorum."""

from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import prefetch_related_objects

from association.governance.bodies.signatories import get_offices
from association.governance.meetings.models.participants import Participant, QuorumRecord
from association.governance.meetings.services.agendas import COPIED_ITEM_FIELDS, get_rule_set_in_force
from association.governance.meetings.services.minutes import approve_minutes, draft_minutes
from association.governance.meetings.services.officers import get_officer_candidates
from association.governance.meetings.services.participants import build_participants
from association.governance.meetings.services.quorum import build_quorum_records, get_current_quorums
from association.governance.models import (
    AgendaItem,
    Body,
    ItemKind,
    Meeting,
    Officer,
    Presence,
    RegisterEntry,
)
from cms.core.french import french_date
from demo.association.governance.attendance import Attendance
from demo.association.governance.elections import hold_elections
from demo.association.governance.minutes_texts import get_discussion_summary
from demo.association.governance.past_votes import VoteContext, get_special_item, hold_votes
from demo.cms.site.pages.text import apply_typography
from demo.key_dates import ASSEMBLIES, AUTUMN_BOARDS, BOARD_MEETINGS, WITHOUT_QUORUM
from demo.size import is_full_size
from demo.utils.dates import local_datetime, without_auto_now_add
from demo.utils.randomness import seeded_random

Kind = Body.Kind
State = Meeting.State
Mode = Meeting.Mode
#: The board meetings to generate. The executive board meets two weeks before each.
BOARDS = sorted([*BOARD_MEETINGS[20:], *AUTUMN_BOARDS])
PREPARED = timedelta(days=14)
#: The small demonstration keeps the last meeting of each body, and one whose minutes are in the register.
SMALL_SIZE_SINCE = {
    Kind.ASSEMBLY: ASSEMBLIES[-1],
    Kind.BOARD: BOARDS[-2],
    Kind.EXECUTIVE_BOARD: BOARDS[-1] - PREPARED,
}
ROOM = "Salle de l’Exemple, Carcassonne"


@dataclass(frozen=True)
class PastMeeting:
    """A meeting to generate. `rate` is the share of participants who attended."""

    kind: str
    on: date
    title: str
    rate: float

    @property
    def hour(self):
        return {Kind.BOARD: 10, Kind.ASSEMBLY: 14, Kind.EXECUTIVE_BOARD: 18}[self.kind]

    @property
    def mode(self):
        modes = {Kind.BOARD: Mode.MIXED, Kind.ASSEMBLY: Mode.ON_SITE, Kind.EXECUTIVE_BOARD: Mode.REMOTE}
        return modes[self.kind]


def _list_past_meetings():
    """Return the meetings to generate, oldest first."""
    meetings = [
        PastMeeting(Kind.ASSEMBLY, WITHOUT_QUORUM, "Assemblée générale 2024", 0.08),
        PastMeeting(Kind.ASSEMBLY, ASSEMBLIES[-3], "Assemblée générale 2024 – seconde convocation", 0.2),
        PastMeeting(Kind.ASSEMBLY, ASSEMBLIES[-2], "Assemblée générale 2025", 0.5),
        PastMeeting(Kind.ASSEMBLY, ASSEMBLIES[-1], "Assemblée générale 2026", 0.56),
    ]
    for on in BOARDS:
        before = on - PREPARED
        meetings.append(PastMeeting(Kind.EXECUTIVE_BOARD, before, f"Bureau du {french_date(before)}", 0.75))
        meetings.append(PastMeeting(Kind.BOARD, on, f"Conseil d’administration du {french_date(on)}", 0.68))
    if not is_full_size():
        meetings = [meeting for meeting in meetings if meeting.on >= SMALL_SIZE_SINCE[meeting.kind]]
    return sorted(meetings, key=lambda meeting: (meeting.on, meeting.hour))


def create_past_meetings(bodies, secretary):
    """Create the meetings, each with the rules and participants that applied on its day."""
    last = {}
    for sitting in _list_past_meetings():
        before = last.get(sitting.kind)
        last[sitting.kind] = _create_meeting(bodies[sitting.kind], sitting, before, secretary)
    for meeting in last.values():
        draft_minutes(meeting=meeting, user=secretary)
        _date_minutes(meeting)


def _create_meeting(body, sitting, before, secretary):
    """Create and return a meeting, at which the pending minutes are approved if it has a quorum."""
    meeting = _build_meeting(body, sitting, before, secretary)
    with without_auto_now_add(Meeting):
        Meeting.objects.bulk_create([meeting])
    prefetch_related_objects([meeting.rule_set], "decision_rules", "college_weights")
    lines = build_participants(meeting)
    for line in lines:
        line.invited_at = meeting.convened_at
    attendance = Attendance(meeting, Participant.objects.bulk_create(lines), sitting.rate)
    attendance.answer()
    for pk in attendance.coming:
        _record_presence(attendance, pk)
    _hold_meeting(meeting, attendance, before)
    attendance.save()
    _record_officers(meeting, secretary)
    if not meeting.without_quorum:
        _approve(body, meeting, secretary)
    _date_minutes(meeting)
    return meeting


def _record_officers(meeting, secretary):
    """Record the chair (the president, or else a vice-president present) and a staff member as secretary."""
    came = Presence.objects.filter(participant__meeting=meeting, participant__vote_weight__gt=0).exclude(
        person=None
    )
    chair = get_officer_candidates(meeting, came.select_related("person", "participant"))[0]
    hours = {"meeting": meeting, "since": meeting.opened_at, "until": meeting.closed_at}
    Officer.objects.create(role=Officer.Role.CHAIR, presence=chair, name=chair.person.formal_name, **hours)
    Officer.objects.create(role=Officer.Role.SECRETARY, name=str(secretary), **hours)


def _date_minutes(meeting):
    """Mark the minutes as drafted eight days later. Their PDF is rendered only on approval."""
    signers = meeting.get_signers()
    written = {"state": State.DRAFTED, "minutes_drafted_at": meeting.closed_at + timedelta(days=8)}
    Meeting.objects.filter(pk=meeting.pk).update(**written, chair=signers.chair, secretary=signers.secretary)


def _approve(body, meeting, secretary):
    """Approve the body's pending minutes at this meeting, and date their register entries."""
    for waiting in body.meetings.filter(state=State.DRAFTED).order_by("starts_at"):
        approve_minutes(meeting=waiting, on=meeting.day, user=secretary)
        RegisterEntry.objects.filter(meeting=waiting).update(entered_at=meeting.closed_at)


def _build_meeting(body, sitting, before, secretary):
    starts_at = local_datetime(sitting.on, sitting.hour, 0)
    first_call = before if before and before.without_quorum else None
    offices = [[person.pk, office] for person, office in get_offices(body, sitting.on).items()]
    return Meeting(
        body=body,
        title=sitting.title,
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=3),
        mode=sitting.mode,
        place="" if sitting.mode == Mode.REMOTE else ROOM,
        link="" if sitting.mode == Mode.ON_SITE else f"https://visio.demo.invalid/{body.slug}",
        rule_set=get_rule_set_in_force(body, starts_at),
        state=State.CLOSED,
        first_call=first_call,
        convened_at=starts_at - timedelta(days=21),
        opened_at=starts_at + timedelta(minutes=5),
        opening_offices=offices,
        created_by=secretary,
        created_at=starts_at - timedelta(days=40),
    )


def _create_agenda(meeting):
    """Create the usual agenda, an election for an assembly, and the day's special item, if any."""
    usual = meeting.body.usual_items.all()
    items = [
        AgendaItem(meeting=meeting, **{name: getattr(usual_item, name) for name in COPIED_ITEM_FIELDS})
        for usual_item in usual
    ]
    if meeting.body.is_assembly:
        items.append(build_election_item(meeting, items, "Élection d’un tiers du conseil d’administration"))
    if meeting.body.publishes_decisions:
        make_decisions_public(items)
    if subject := get_special_item(meeting):
        items.append(_build_item(meeting, items, subject))
    return AgendaItem.objects.bulk_create(sorted(items, key=lambda item: item.order))


def build_election_item(meeting, items, title):
    """Return an unsaved election item, placed just before other business."""
    return AgendaItem(
        meeting=meeting, order=_get_last_position(items), title=title, kind=ItemKind.ELECTION, minutes=30
    )


def make_decisions_public(items):
    """Set the audience of the deciding items to everyone, without saving them."""
    for item in items:
        if item.kind in ItemKind.deciding():
            item.audience = AgendaItem.Audience.EVERYONE


def _build_item(meeting, items, subject):
    return AgendaItem(
        meeting=meeting,
        order=subject.order or _get_last_position(items),
        regime=subject.regime,
        title=subject.title,
        kind=ItemKind.DECISION,
        minutes=15,
        audience=subject.audience,
    )


def _get_last_position(items):
    """Return the position just before other business."""
    return next(item.order for item in items if item.kind == ItemKind.OTHER_BUSINESS) - 1


def _record_presence(attendance, pk):
    """Record a participant's presence. A few arrive late or leave early."""
    rng = attendance.lots(attendance.lines[pk], "hours")
    meeting = attendance.meeting
    late = rng.random() < 0.1
    arrived_at = meeting.starts_at + timedelta(minutes=rng.randint(10, 45) if late else -rng.randint(2, 35))
    attendance.arrive(pk, arrived_at)
    if rng.random() < 0.1:
        attendance.presences[pk].left_at = meeting.starts_at + timedelta(minutes=rng.randint(100, 140))


def _hold_meeting(meeting, attendance, before):
    """Open the meeting, record the quorum and the votes of each item, and close it.

    Args:
        before: The previous meeting, whose minutes are approved.
    """
    items = _create_agenda(meeting)
    at = meeting.opened_at
    stamps = _build_quorum_records(meeting, attendance, at)
    meeting.without_quorum = not any(stamp.reached for stamp in stamps)
    if meeting.without_quorum:
        stamps += _build_quorum_records(meeting, attendance, at + timedelta(minutes=40))
        at += timedelta(minutes=45)
    else:
        patients = attendance.get_present_in_college("usagers")
        rng = seeded_random(f"said {meeting.title}")
        last = f"du {french_date(before.day)}" if before else "précédente"
        for item in items:
            item.opened_at = at
            item.notes = apply_typography(get_discussion_summary(item, patients, rng))
            stamps += _build_quorum_records(meeting, attendance, at, item)
            if item.kind in ItemKind.deciding():
                room = VoteContext(item, attendance.situation(at), stamps[-1].explanation, at)
                if item.kind == ItemKind.ELECTION:
                    hold_elections(room)
                else:
                    hold_votes(room, last)
            at += timedelta(minutes=item.minutes)
        AgendaItem.objects.bulk_update(items, ["opened_at", "notes"])
    with without_auto_now_add(QuorumRecord):
        QuorumRecord.objects.bulk_create(stamps)
    attendance.close(at)
    meeting.closed_at = at
    meeting.save(update_fields=["closed_at", "without_quorum"])


def _build_quorum_records(meeting, attendance, at, item=None):
    stamps = build_quorum_records(meeting, get_current_quorums(meeting, attendance.situation(at)), item=item)
    for stamp in stamps:
        stamp.recorded_at = at
    return stamps
