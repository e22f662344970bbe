"""Services for the chair, secretary and assessors of a meeting, who are chosen among the attendees."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta
from itertools import pairwise
from typing import cast

from django.db import transaction
from django.db.models import OuterRef, Q, QuerySet
from django.utils import timezone

from association.governance.bodies.signatories import get_offices
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.models import Ballot, Candidate, Meeting, Officer, Presence, Resolution, Seat
from association.people.models import Person, User
from cms.core.errors import BusinessRuleError
from cms.core.french import add_article, french_time

Role = Officer.Role
#: What identifies an officer: the role, the presence ID and the name.
OfficerKey = tuple[str, int | None, str]
NO_CHAIR_MESSAGE = "Indiquez d’abord qui préside la séance."
#: An officer replaced within this time, with nothing having happened, was appointed by mistake and is left
#: out of the minutes.
MISTAKEN_APPOINTMENT_DELAY = timedelta(minutes=3)


def get_officer_candidates(meeting: Meeting, presences: Iterable[Presence] | None = None) -> list[Presence]:
    """Return one Presence per person who can be an officer, sorted by office (president first), then by name.

    Each gets an `office` attribute: a Seat.Office or "". A person who represents two members is listed once,
    for the one that votes.

    Args:
        presences: Defaults to the current presences of named people and of delegates.
    """
    if presences is None:
        presences = Presence.objects.filter(participant__meeting=meeting, left_at=None)
        presences = presences.exclude(person=None, delegate_name="").select_related("person", "participant")
    offices = get_offices(meeting.body, meeting.day)
    people = {
        presence.attendee_key: presence
        for presence in sorted(presences, key=lambda presence: presence.participant.has_vote)
    }
    for presence in people.values():
        presence.office = offices.get(presence.person, "") if presence.person else ""
    ranks = {person: rank for rank, person in enumerate(offices)}

    def get_order(presence: Presence) -> tuple[int, str, str]:
        person = presence.person
        if person is None:
            return len(ranks) + 1, presence.delegate_name, ""
        return ranks.get(person, len(ranks)), person.last_name, person.first_name

    return sorted(people.values(), key=get_order)


def _get_attendee(presence: Presence) -> Person:
    """Return the person of a presence that can be a chair's: such a presence always names one."""
    return cast(Person, presence.person)


def get_offices_at_opening(meeting: Meeting) -> dict[int, Seat.Office]:
    """Map person IDs to their office when a meeting opened, that is, before the elections that it held."""
    return {person_id: Seat.Office(office) for person_id, office in meeting.opening_offices or ()}


def get_current_chair(meeting: Meeting) -> Officer | None:
    """Return the current chair, or None if nobody was appointed or they have left."""
    chairs = meeting.officers.filter(role=Role.CHAIR, until=None, presence__left_at=None)
    return chairs.select_related("presence__participant").first()


def get_chair_if_candidate(*elections: Resolution) -> Officer | None:
    """Return the current chair if they stand in one of these elections, as a candidate or as a deputy."""
    chair = get_current_chair(elections[0].item.meeting) if elections[0].is_election else None
    candidates = Candidate.objects.filter(resolution__in=elections, withdrawn=False)
    standing = candidates.values_list("person", "deputy")
    person_id = chair.presence.person_id if chair and chair.presence else None
    return chair if person_id and any(person_id in pair for pair in standing) else None


def get_possible_chairs(meeting: Meeting) -> QuerySet[Presence]:
    """Return the presences, current or ended, of those who could chair: named people who are not guests."""
    return Presence.objects.filter(
        participant__meeting=meeting, participant__is_guest=False, person__isnull=False
    ).select_related("person")


def get_chair_names(meeting: Meeting) -> list[str]:
    """Return the names that the minutes may give as chair: those who chaired, then the other attendees."""
    chaired = meeting.officers.filter(role=Role.CHAIR).values_list("name", flat=True)
    presences = get_possible_chairs(meeting).order_by("person__last_name", "person__first_name")
    return list(
        dict.fromkeys([*chaired, *(_get_attendee(presence).formal_name[:150] for presence in presences)])
    )


def needs_chair(meeting: Meeting) -> bool:
    """Return whether nobody chairs the meeting although somebody who could is present."""
    return get_current_chair(meeting) is None and get_possible_chairs(meeting).filter(left_at=None).exists()


def get_current_assessors(meeting: Meeting) -> list[Officer]:
    """Return the tellers in office, with their presence, in the order of their appointment."""
    return list(meeting.officers.filter(role=Role.ASSESSOR, until=None).select_related("presence"))


@transaction.atomic
def appoint_officers(
    *,
    meeting: Meeting,
    chair: Presence,
    secretary: Presence | None = None,
    assessors: Iterable[Presence] = (),
    user: User | None = None,
) -> list[Officer]:
    """Set the chair, secretary and assessors of an open meeting, and return the newly created officers.

    Args:
        secretary: None appoints the user, who is not on the roll, unless their account has no name.

    Raises:
        BusinessRuleError: One of the chosen people has left, or a delegate would chair or take the minutes.
    """
    meeting = lock_meeting(meeting, MeetingAction.RUN)
    requested = [(Role.CHAIR, chair), *((Role.ASSESSOR, attendee) for attendee in assessors)]
    if secretary:
        requested.append((Role.SECRETARY, secretary))
    wanted = _identify_officers(meeting, requested)
    if chair.delegate_name or (secretary and secretary.delegate_name):
        raise BusinessRuleError(
            "Un délégué peut être scrutateur. Pour la présidence et le secrétariat de séance, choisissez une "
            "autre personne."
        )
    if secretary is None and user is not None and user.get_full_name():
        wanted.append((Role.SECRETARY, None, user.get_full_name()))
    return _replace_officers(meeting, meeting.officers.filter(until=None), wanted, user)


@transaction.atomic
def appoint_assessors(*, meeting: Meeting, assessors: Iterable[Presence], user: User | None = None) -> None:
    """Set the tellers of an open meeting, and leave its chair and secretary as they are.

    Raises:
        BusinessRuleError: One of the chosen people has left.
    """
    meeting = lock_meeting(meeting, MeetingAction.RUN)
    wanted = _identify_officers(meeting, [(Role.ASSESSOR, attendee) for attendee in assessors])
    current = get_current_assessors(meeting)
    if {row.presence_id for row in current} != {presence_id for _, presence_id, _ in wanted}:
        _replace_officers(meeting, current, wanted, user)


def _identify_officers(meeting: Meeting, requested: list[tuple[Role, Presence]]) -> list[OfficerKey]:
    """Return the key of each requested officer, or raise BusinessRuleError if one of them has left."""
    presences = Presence.objects.filter(participant__meeting=meeting, left_at=None).select_related("person")
    present = {row.pk: row for row in presences}
    if departed := [attendee for _, attendee in requested if attendee.pk not in present]:
        raise BusinessRuleError(
            f"{departed[0].attendee_name} n’est plus dans la salle : choisissez une personne présente."
        )
    return [(role, attendee.pk, present[attendee.pk].attendee_name) for role, attendee in requested]


def _replace_officers(
    meeting: Meeting, in_office: Iterable[Officer], wanted: list[OfficerKey], user: User | None
) -> list[Officer]:
    """End the roles that are no longer wanted, then create and return the missing ones."""
    current: dict[OfficerKey, Officer] = {(row.role, row.presence_id, row.name): row for row in in_office}
    now = timezone.now()
    end_officer_roles([row for key, row in current.items() if key not in wanted], meeting, now)
    created = [
        Officer(meeting=meeting, role=role, presence_id=presence, name=name[:150], since=now)
        for role, presence, name in dict.fromkeys(wanted)
        if (role, presence, name) not in current
    ]
    Officer.objects.bulk_create(created)
    log_meeting_action(
        meeting, "governance.name_officers", user, data={"officers": [row.pk for row in created]}
    )
    return created


def end_officer_roles(officers: Iterable[Officer], meeting: Meeting, at: datetime) -> None:
    """End the roles of some officers, deleting those who were appointed by mistake.

    The caller must have locked the meeting.
    """
    last_quorum_at = (
        meeting.quorum_records.order_by("-recorded_at").values_list("recorded_at", flat=True).first()
    )
    chaired = Ballot.objects.filter(resolution__item__meeting=meeting, result_sheet__has_key="chair")
    for officer in officers:
        could_count = (
            officer.role == Role.ASSESSOR and get_secret_ballots_since(meeting, officer.since).exists()
        )
        is_named_in_result = (
            officer.role == Role.CHAIR and chaired.filter(result_sheet__chair=officer.name).exists()
        )
        if (
            at - officer.since < MISTAKEN_APPOINTMENT_DELAY
            and (last_quorum_at is None or last_quorum_at < officer.since)
            and not (could_count or is_named_in_result)
        ):
            officer.delete()
        else:
            officer.until = at
            officer.save(update_fields=["until"])


def get_secret_ballots_since(meeting: Meeting, moment: datetime | OuterRef) -> QuerySet[Ballot]:
    """Return the secret ballots of a meeting that were not closed before `moment`."""
    ballots = Ballot.objects.filter(resolution__item__meeting=meeting, secret=True)
    return ballots.filter(Q(closed_at=None) | Q(closed_at__gte=moment))


def describe_chairs(meeting: Meeting) -> str:
    """Describe in French who chaired, from when, and whether the president was absent.

    Example: « Dr Anne Martin, puis Paul Petit (vice-présidence) à partir de 19 h 40 ».
    """
    chair = meeting.get_signers().chair
    rows = list(meeting.officers.filter(role=Role.CHAIR).select_related("presence"))
    if not rows or rows[-1].name != chair:
        return chair
    offices = get_offices_at_opening(meeting)
    clauses = [_format_name_with_office(rows[0], offices) + _describe_absent_president(meeting, offices)]
    for previous, officer in pairwise(rows):
        if officer.name == previous.name:
            continue
        clause = add_article(_format_name_with_office(officer, offices))
        if not meeting.is_opened_afterwards:
            clause += f" à partir de {french_time(officer.since)}"
        clauses.append(clause)
    return ", puis ".join(clauses)


def _format_name_with_office(officer: Officer, offices: dict[int, Seat.Office]) -> str:
    """Return « Paul Petit (vice-présidence) », or the name alone for the president or without an office."""
    office = offices.get(cast(int, cast(Presence, officer.presence).person_id))
    if office and office != Seat.Office.PRESIDENT:
        return f"{officer.name} ({office.label.lower()})"
    return officer.name


def _describe_absent_president(meeting: Meeting, offices: dict[int, Seat.Office]) -> str:
    """Return « , en l’absence de la présidence (Dr Anne Martin) » if the president never attended."""
    presidents = [person for person, office in offices.items() if office == Seat.Office.PRESIDENT]
    absent = (
        Person.objects.filter(pk__in=presidents)
        .exclude(meeting_presences__participant__meeting=meeting)
        .first()
    )
    return f", en l’absence de la présidence ({absent.formal_name})" if absent else ""


def describe_assessors(meeting: Meeting) -> list[str]:
    """Return the assessors' names, with « (jusqu’à 18 h 50) » for those who stopped early."""
    end_times = {}
    for officer in meeting.officers.all():
        if officer.role == Role.ASSESSOR:
            end_times[officer.name] = None if meeting.is_opened_afterwards else officer.until
    return [
        f"{name} (jusqu’à {french_time(until)})" if until and until != meeting.closed_at else name
        for name, until in end_times.items()
    ]
