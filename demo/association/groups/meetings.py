"""Two years of fictitious working group meetings, with invitations, attendance and decisions."""

from dataclasses import dataclass
from datetime import date, time, timedelta
from itertools import cycle

from django.db.models import Prefetch, prefetch_related_objects
from django.utils import timezone

from association.groups.document_kinds import GROUP_MINUTES
from association.groups.documents import MINUTES_PREFETCHES, build_minutes_data, render_minutes_pdf
from association.groups.models import Decision, GroupMeeting, GroupRole, Invitee, StatusPeriod, WorkingGroup
from association.groups.rules.meetings import get_main_role
from association.meetings.models import DatePoll
from association.meetings.schedule import make_datetime_range
from association.people.models import Affiliation
from cms.documents.services import add_version
from demo.association.groups.meeting_texts import AGENDA, DECISIONS, INVENTED, SEASONS, SUMMARY
from demo.size import is_full_size
from demo.utils.dates import get_working_day, local_datetime
from demo.utils.randomness import seeded_random

#: The reference date: later meetings are upcoming.
NOW = date(2026, 11, 24)
FIRST = date(2024, 11, 1)
#: One group has not met for more than a year.
SLEEPING = "sarcome"
ASLEEP_SINCE = date(2025, 11, 1)
#: The last meeting of these groups still lacks its attendance or its minutes.
TO_CALL = "urologie"
TO_PUBLISH = ("thorax", "recherche-clinique")
#: Only recent meetings get a PDF of their minutes, because rendering is slow.
WRITTEN_SINCE = NOW - timedelta(days=200)
INTERVAL_MONTHS = 3  # months
State = GroupMeeting.State
Answer = Invitee.Answer
Presence = Invitee.Presence


@dataclass
class Slot:
    """An unsaved meeting and the members of its group on that day."""

    meeting: GroupMeeting
    members: list


def create_meetings(user):
    """Create the past, upcoming and draft meetings of every group, with their minutes."""
    slots = [
        slot
        for rank, group in enumerate(_get_groups())
        for slot in _iter_slots(group, rank, user)
        if slot.members and _is_active(group, slot.meeting) and _is_kept(slot.meeting)
    ]
    GroupMeeting.objects.bulk_create([slot.meeting for slot in slots])
    posts = _get_affiliations()
    Invitee.objects.bulk_create(invitee for slot in slots for invitee in _iter_invitees(slot, posts))
    Decision.objects.bulk_create(decision for slot in slots for decision in _iter_decisions(slot.meeting))
    _publish([slot.meeting for slot in slots if slot.meeting.minutes_version])
    _open_date_poll(WorkingGroup.objects.get(code=SLEEPING))


def _is_kept(meeting: GroupMeeting) -> bool:
    """Return whether the size has this meeting. The dormant group needs its old ones."""
    is_recent = meeting.starts_at.date() > NOW - timedelta(days=100)
    return is_full_size() or is_recent or meeting.group.code == SLEEPING


def _open_date_poll(group):
    """Give the dormant group a date poll that most of its members have answered."""
    days = [get_working_day(timezone.localdate() + timedelta(weeks=weeks)) for weeks in (4, 5, 6)]
    dates = [make_datetime_range(day, time(18), time(19, 30)) for day in days]
    poll = group.date_poll = DatePoll.objects.create(
        title="Reprise des travaux",
        owner_name=group.name,
        dates=[[moment.isoformat() for moment in pair] for pair in dates],
        expires_at=dates[-1][0],
    )
    group.save(update_fields=["date_poll"])
    members = sorted({role.person_id for role in group.roles.active().excluding_guests()})
    answers = cycle([("yes", "yes", "no"), ("no", "yes", "if_needed"), ("if_needed", "yes", "yes"), ()])
    keys = [slot.key for slot in poll.slots]
    sent_at = timezone.now() - timedelta(days=3)
    for person_id, given in zip(members, answers, strict=False):
        poll.invitees.create(
            person_id=person_id,
            answers=dict(zip(keys, given, strict=False)),
            asked_on=timezone.localdate(sent_at),
            sent_at=sent_at,
            answered_at=sent_at if given else None,
        )


def _get_groups():
    roles = GroupRole.objects.excluding_guests().select_related("person", "organisation").order_by("pk")
    periods = StatusPeriod.objects.filter(status=StatusPeriod.Status.ACTIVE)
    return WorkingGroup.objects.order_by("code", "pk").prefetch_related(
        Prefetch("roles", roles, to_attr="insiders"),
        Prefetch("periods", periods, to_attr="active_periods"),
    )


def _iter_slots(group, rank, user):
    """Yield four meetings a year, up to an upcoming one. The group's rank determines the months."""
    rng = seeded_random(f"meetings {group.slug}")
    month = FIRST.year * 12 + FIRST.month - 1 + rank % INTERVAL_MONTHS
    while True:
        year, index = divmod(month, 12)
        on = _pick_day(date(year, index + 1, 1), rng)
        if group.code == SLEEPING and on > ASLEEP_SINCE:
            return
        yield _build_slot(group, on, rng, user)
        if on > NOW:
            if rank % 4 == 0:
                later = get_working_day(on + timedelta(weeks=13))
                yield _build_slot(group, later, rng, user, state=State.DRAFT)
            return
        month += INTERVAL_MONTHS


def _pick_day(first, rng):
    """Return a mid-month Tuesday or Thursday, or the next working day if it is a public holiday."""
    day = first + timedelta(days=rng.randint(6, 20))
    return get_working_day(day + timedelta(days=(rng.choice((1, 3)) - day.weekday()) % 7))


def _build_slot(group, on, rng, user, state=None):
    mode = rng.choices(GroupMeeting.Mode.values, weights=(2, 3, 5))[0]
    starts_at = local_datetime(on, rng.choice((17, 18, 18)), rng.choice((0, 30)))
    state = state or (State.HELD if on < NOW else State.CONVENED)
    if group.code == TO_CALL and NOW - timedelta(days=100) < on < NOW:
        state = State.CONVENED
    meeting = GroupMeeting(
        group=group,
        title=f"Réunion {SEASONS[on.month]}",
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=2),
        mode=mode,
        place="" if mode == GroupMeeting.Mode.REMOTE else "Salle de réunion du réseau, Toulouse",
        link="" if mode == GroupMeeting.Mode.ON_SITE else f"https://visio.demo.invalid/{group.slug}",
        agenda="\n".join(rng.sample(AGENDA, 3)),
        state=state,
        created_by=user,
    )
    if state != State.DRAFT:
        meeting.convened_at = starts_at - timedelta(days=28)
    if state == State.HELD:
        meeting.summary = f"{INVENTED}\n" + "\n".join(rng.sample(SUMMARY, 3))
        waiting = on < WRITTEN_SINCE or (group.code in TO_PUBLISH and on > NOW - timedelta(days=100))
        meeting.minutes_version = 0 if waiting else 1
        meeting.minutes_published_at = None if waiting else starts_at + timedelta(days=9, hours=16)
    held = {}
    for role in group.insiders:
        if role.is_active(on):
            held.setdefault(role.person_id, {})[role.role] = role
    members = [roles[get_main_role(roles)] for _, roles in sorted(held.items())]
    return Slot(meeting, members)


def _is_active(group, meeting):
    on = timezone.localdate(meeting.starts_at)
    return any(period.is_active(on) for period in group.active_periods)


def _iter_invitees(slot, posts):
    meeting = slot.meeting
    if meeting.state == State.DRAFT:
        return
    on = timezone.localdate(meeting.starts_at)
    for role in slot.members:
        rng = seeded_random(f"{meeting.group.slug} {meeting.starts_at:%Y-%m-%d} {role.person.search_text}")
        answer, presence = _pick_attendance(meeting, role, rng)
        yield Invitee(
            meeting=meeting,
            person=role.person,
            role=role.role,
            organisation_id=role.organisation_id
            or _get_main_organisation_id(posts.get(role.person_id, []), on),
            invited_at=meeting.convened_at,
            answer=answer,
            answered_at=meeting.convened_at + timedelta(days=rng.randint(1, 20)) if answer else None,
            presence=presence if meeting.state == State.HELD else "",
        )


def _pick_attendance(meeting, role, rng):
    """Return (reply, presence) from the person's own attendance rate. Leads almost always attend."""
    assiduity = 0.2 + 0.7 * seeded_random(f"assiduity {role.person.search_text}").random()
    if role.role == GroupRole.Role.LEAD:
        assiduity = 0.95
    comes = rng.random() < assiduity
    manner = {"on_site": Presence.ON_SITE, "remote": Presence.REMOTE}.get(meeting.mode)
    manner = manner or rng.choices((Presence.ON_SITE, Presence.REMOTE), weights=(4, 6))[0]
    ahead = meeting.state == State.CONVENED and timezone.localdate(meeting.starts_at) > NOW
    answers = rng.random() < (0.55 if ahead else 0.8)
    if comes:
        return (Answer(manner) if answers else ""), manner
    if answers:
        return Answer.NO, Presence.EXCUSED
    return "", rng.choices((Presence.ABSENT, Presence.EXCUSED), weights=(7, 3))[0]


def _get_affiliations():
    """Return the affiliations by person ID, the main one first."""
    posts = {}
    for post in Affiliation.objects.order_by("-main", "-start_on", "pk"):
        posts.setdefault(post.person_id, []).append(post)
    return posts


def _get_main_organisation_id(posts, on):
    return next((post.organisation_id for post in posts if post.is_active(on)), None)


def _iter_decisions(meeting):
    if meeting.state != State.HELD:
        return
    rng = seeded_random(f"decisions {meeting.group.slug} {meeting.starts_at:%Y-%m-%d}")
    for order, text in enumerate(rng.sample(DECISIONS, rng.choice((0, 1, 1, 2, 3))), 1):
        method = rng.choices(Decision.Method.values, weights=(7, 1, 2))[0]
        yield Decision(meeting=meeting, text=text, method=method, order=order)


def _publish(meetings):
    prefetch_related_objects(meetings, *MINUTES_PREFETCHES)
    for meeting in meetings:
        content = render_minutes_pdf(build_minutes_data(meeting))
        published_on = timezone.localdate(meeting.minutes_published_at)
        add_version(kind=GROUP_MINUTES, record=meeting, content=content, issued_on=published_on)
