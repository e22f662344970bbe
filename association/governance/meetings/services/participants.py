"""The roll of a meeting: who is convened, with how many votes, and who may represent each participant."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import cast

from django.db.models import Q, QuerySet
from django.utils import timezone

from association.governance.bodies.rules.statutes import get_vote_weight
from association.governance.models import (
    Mandate,
    Meeting,
    Participant,
    Presence,
    RuleSet,
    Seat,
)
from association.membership.dues.services.arrears import get_voting_rights
from association.membership.models import College, Membership
from association.membership.representatives.models import Representative
from association.people.models import Person
from cms.core.errors import BusinessRuleError


@dataclass
class HolderAndDeputies:
    """The people who may represent a participant."""

    holder: Person | None = None
    deputies: list[Person] = field(default_factory=list)

    @property
    def everybody(self) -> list[Person]:
        return [self.holder, *self.deputies] if self.holder else list(self.deputies)


def get_present_participant_ids() -> QuerySet:
    """Return a subquery of the IDs of the participants who are checked in now, at any meeting."""
    return Presence.objects.filter(left_at=None).values("participant")


def build_participants(meeting: Meeting) -> list[Participant]:
    """Build, without saving, the roll that the current memberships or mandates give for `roll_day`.

    A general assembly has one participant per member; other bodies have one per person who holds a seat.
    """
    if meeting.body.is_assembly:
        return _build_assembly_participants(meeting)
    return _build_seat_participants(meeting)


def get_roll_to_convene(meeting: Meeting) -> list[Participant]:
    """Return the saved roll of a meeting, without guests, or else the unsaved roll of its day."""
    return list(meeting.participants.on_roll().filter(is_guest=False).with_names()) or build_participants(
        meeting
    )


def fix_roll(meeting: Meeting) -> None:
    """Save the roll unless there is one, and mark everybody as convened.

    A guest who is also on the roll is convened only as a member. The caller must have locked the meeting.
    """
    roll = get_roll_to_convene(meeting)
    Participant.objects.bulk_create(participant for participant in roll if participant.pk is None)
    not_convened = meeting.participants.filter(invited_at=None)
    not_convened.filter(is_guest=True, person__in=[participant.person_id for participant in roll]).delete()
    not_convened.update(invited_at=timezone.now())


def get_representatives_by_participant(meeting: Meeting) -> dict[int, HolderAndDeputies]:
    """Map each participant ID to its holder and deputies on the day of the meeting."""
    participants = list(meeting.participants.select_related("person"))
    return {
        participant.pk: representatives
        for participant, representatives in zip(
            participants, get_holders_and_deputies(meeting, participants), strict=True
        )
    }


def get_holders_and_deputies(
    meeting: Meeting, participants: Sequence[Participant]
) -> list[HolderAndDeputies]:
    """Return the holder and deputies of each participant, saved or not, in the same order, in two queries.

    Nobody represents a seat that was taken off the roll. Until the meeting ends, a seat whose holder has
    changed since the convocation has only its `remaining_person` (see `with_seat_changes()`), who takes two
    more queries: the successor would act in the name of the person convened.
    """
    on = meeting.roll_day
    result = [
        HolderAndDeputies(participant.person if participant.is_guest else None)
        for participant in participants
    ]
    index_by_organisation = {
        participant.organisation_id: index
        for index, participant in enumerate(participants)
        if not participant.is_guest and not participant.seat_id
    }
    index_by_seat = {
        participant.seat_id: index
        for index, participant in enumerate(participants)
        if participant.seat_id and not participant.removed_at
    }
    representatives = Representative.objects.authorised(on).filter(organisation__in=index_by_organisation)
    mandates = Mandate.objects.active(on).filter(seat__in=index_by_seat)
    rows: list[tuple[int, Representative | Mandate]] = [
        (index_by_organisation[row.organisation_id], row) for row in representatives.select_related("person")
    ]
    rows += [(index_by_seat[row.seat_id], row) for row in mandates.select_related("person")]
    for index, row in sorted(rows, key=lambda pair: pair[1].start_on):
        if row.kind == "holder":
            result[index].holder = row.person
        else:
            result[index].deputies.append(row.person)
    changed = {
        participants[index].pk: index
        for index in (() if meeting.state in Meeting.State.ended() else index_by_seat.values())
        if getattr(result[index].holder, "pk", None) != participants[index].person_id
    }
    if changed:
        remaining = dict(meeting.participants.with_seat_changes().values_list("pk", "remaining_person"))
        people = Person.objects.in_bulk(list(remaining.values()))
        for pk, index in changed.items():
            person = people.get(remaining.get(pk))
            is_holder = remaining.get(pk) == participants[index].person_id
            if person and not is_holder:
                result[index] = HolderAndDeputies(deputies=[person])
            else:
                result[index] = HolderAndDeputies(person)
    return result


def _build_assembly_participants(meeting: Meeting) -> list[Participant]:
    on = meeting.roll_day
    active = Membership.objects.active(on).with_college(on).select_related("organisation")
    memberships = list(active.order_by("college_order", "organisation__search_text", "pk"))
    organisations = [membership.organisation_id for membership in memberships]
    holders = dict(
        Representative.objects.active(on)
        .filter(kind=Representative.Kind.HOLDER, organisation__in=organisations)
        .values_list("organisation", "person")
    )
    college_weights = get_weights_by_college(meeting.rule_set)
    votes = get_voting_rights(organisations, on=on)
    weights_by_type: dict[int | None, int] = {
        row.type_id: row.vote_weight for row in meeting.rule_set.type_weights.all()
    }
    no_vote_reasons = {
        pk: "" if verdict.may_vote else verdict.explanation[:300] for pk, verdict in votes.items()
    }
    return [
        Participant(
            meeting=meeting,
            organisation=membership.organisation,
            college_id=membership.college_id,
            person_id=holders.get(membership.organisation_id),
            vote_weight=get_vote_weight(
                college_weights.get(membership.college_id, 0),  # type: ignore[arg-type]  # None finds no key.
                weights_by_type.get(membership.organisation.type_id),
            ),
            no_vote_reason=no_vote_reasons[membership.organisation_id],
        )
        for membership in memberships
    ]


def _build_seat_participants(meeting: Meeting) -> list[Participant]:
    on = meeting.roll_day
    seats = Seat.objects.active(on).filter(body=meeting.body_id).with_people(on).select_related("college")
    college_weights = get_weights_by_college(meeting.rule_set)
    participants = []
    for seat in seats:
        if not seat.active_mandates:
            continue
        mandate = seat.active_mandates[0]
        college_weight = college_weights.get(seat.college_id, 1) if seat.college_id else 1
        participant = Participant(
            meeting=meeting,
            seat=seat,
            organisation=mandate.represented,
            college_id=seat.college_id,
            person=mandate.person if mandate.kind == Mandate.Kind.HOLDER else None,
            vote_weight=college_weight if seat.has_vote else 0,
        )
        participants.append(participant)
    return _keep_one_seat_per_person(meeting, participants)


def _keep_one_seat_per_person(meeting: Meeting, participants: list[Participant]) -> list[Participant]:
    """Keep one participant for a person who holds several seats of the body, or is their only deputy left.

    The seat kept is the one with the most votes; then the one they were already convened for, so that their
    answer and proxies remain; then one they hold, one that has a deputy, and one that has an office.
    """
    recorded = meeting.participants.filter(no_vote_reason="").values_list("seat", "person", "pk")
    convened: dict[tuple[int | None, int | None], int] = {(seat, person): pk for seat, person, pk in recorded}

    def rank(participant: Participant) -> tuple[int, float, bool, int, bool]:
        seat = cast(Seat, participant.seat)
        recorded_pk = convened.get((participant.seat_id, participant.person_id), math.inf)
        return (
            -participant.vote_weight,
            recorded_pk,
            participant.person is None,
            -len(seat.active_mandates),
            not seat.office,
        )

    seat_by_person: dict[int, int] = {}
    for participant in sorted(participants, key=rank):
        seat = cast(Seat, participant.seat)
        seat_by_person.setdefault(seat.active_mandates[0].person_id, seat.pk)
    return [participant for participant in participants if participant.seat_id in seat_by_person.values()]


def check_seat_unchanged(participant: Participant) -> None:
    """Refuse that anything is recorded, even by staff, for a seat that its convened holder has left."""
    if participant.seat and not get_holders_and_deputies(participant.meeting, [participant])[0].everybody:
        raise BusinessRuleError(
            f"Le siège « {participant.seat.label} » a changé de titulaire depuis la convocation : mettez "
            "d’abord la liste à jour."
        )


def check_single_seat(participant: Participant, person: Person | None) -> None:
    """Refuse that a person attends or gives a proxy for a seat when they already count for another one.

    This covers a deputy who also holds a seat. It does not apply to a general assembly: its members are
    organisations, and one person may represent several.
    """
    if person is None or participant.seat_id is None:
        return
    participants = Participant.objects.filter(meeting=participant.meeting_id, seat__isnull=False).order_by(
        "pk"
    )
    participants = participants.select_related("seat")
    present = Presence.objects.filter(person=person, left_at=None).values("participant")
    held = Mandate.objects.active(participant.meeting.day).filter(person=person).values("seat")
    counted = (
        participants.filter(pk__in=present).first()
        or participants.voting().filter(person=person, seat__in=held).first()
    )
    if counted and counted.pk != participant.pk:
        seat = cast(Seat, counted.seat)
        raise BusinessRuleError(
            f"{person} compte déjà pour le siège « {seat.label} ». Une personne ne compte "
            "qu’une fois dans le quorum et les votes, en plus des pouvoirs qu’elle reçoit."
        )


def get_weights_by_college(rule_set: RuleSet, colleges: Iterable[College] | None = None) -> dict[int, int]:
    """Map each college ID to the number of votes of each of its members.

    The rule set decides. By default a voting college has 1 and any other has 0.

    Args:
        colleges: All the colleges, if the caller has already loaded them.
    """
    voting = College.VotingRight.VOTING
    colleges = College.objects.all() if colleges is None else colleges
    defaults = {college.pk: int(college.voting_right == voting) for college in colleges}
    return defaults | {row.college_id: row.vote_weight for row in rule_set.college_weights.all()}


def get_representatives(participant: Participant) -> QuerySet[Person]:
    """Return the people who may act for a participant: its holder and deputies on the day of the meeting."""
    on = participant.meeting.roll_day
    if participant.is_guest:
        return Person.objects.filter(pk=cast(int, participant.person_id))
    if participant.seat_id:
        entry = Participant.objects.filter(pk=participant.pk).with_seat_changes()
        mandates = Mandate.objects.active(on).filter(seat__in=entry.filter(is_current=True).values("seat"))
        return Person.objects.filter(
            Q(pk__in=mandates.values("person")) | Q(pk__in=entry.values("remaining_person"))
        )
    rows = Representative.objects.authorised(on).filter(organisation=participant.organisation_id)
    return Person.objects.filter(pk__in=rows.values("person"))


def get_other_members(participant: Participant, person: Person) -> list[Participant]:
    """Return the other members for which a person is asked to come to the same assembly, `with_answer()`."""
    if participant.seat_id or participant.is_guest:
        return []
    others = participant.meeting.participants.convening(person).filter(is_guest=False)
    return list(others.exclude(pk=participant.pk).with_names())


def get_attendee_presences(participant: Participant | int) -> list[Presence]:
    """Return the current presence of a participant, then those of its attendee for other members."""
    presences = Presence.objects.filter(left_at=None).select_related("participant")
    own = presences.filter(participant=participant).first()
    if own is None:
        return []
    others = presences.filter(participant__meeting=own.participant.meeting_id, person=own.person_id)
    others = others.exclude(pk=own.pk)
    return [own, *(other for other in others if other.attendee_key == own.attendee_key)]


def can_represent(participant: Participant, person: Person) -> bool:
    return get_representatives(participant).filter(pk=person.pk).exists()
