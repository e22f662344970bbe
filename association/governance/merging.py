"""The changes to governance data when two people or two organisations are merged."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from copy import copy
from typing import TYPE_CHECKING

from association.governance.meetings.services.meeting_state import is_over
from association.governance.merging_participants import merge_participants
from association.governance.models import Mandate, Meeting, Participant, Resolution
from association.merging import registry
from association.merging.registry import MergeRelation, RelationLabels
from association.merging.steps import (
    AddStep,
    ChangeStep,
    ConflictNotice,
    DropStep,
    MergeObstacle,
    MergeSides,
    MoveStep,
    drop_duplicates,
    move_all_rows,
)

if TYPE_CHECKING:
    from association.people.models import Person
    from association.records.terms import Term


HOLDER_MANDATE_KIND = Mandate.Kind.HOLDER
HOLDER_AND_DEPUTY_MESSAGE = "une fiche est titulaire, l’autre suppléante : la personne y reste titulaire."


def merge_mandates(sides: MergeSides) -> list[AddStep | ChangeStep | ConflictNotice | DropStep | MoveStep]:
    """Return the steps that merge mandates, removing the days on which a seat's holder is also its deputy."""
    survivor_ids = {row.pk for row in sides.survivor_rows}
    rows = [*sides.survivor_rows, *sides.absorbed_rows]
    drops = []
    shortened = []
    moved = []
    adds = []
    collisions = []
    for row in rows:
        holders = tuple(
            other for other in rows if other.seat_id == row.seat_id and other.kind == HOLDER_MANDATE_KIND
        )
        if row.kind == HOLDER_MANDATE_KIND:
            pieces = [row.term]
        else:
            pieces = row.term.subtract([other.term for other in holders])
        if pieces == [row.term]:
            if row.pk not in survivor_ids:
                moved.append(row)
            continue
        collisions.append(ConflictNotice(f"« {row.seat} » : {HOLDER_AND_DEPUTY_MESSAGE}"))
        if not pieces:
            drops.append(DropStep(row, covered_by=holders))
            continue
        # The existing row is kept for the first remaining period, and new rows are added for the others.
        first, *others = pieces
        changes = {"person_id": sides.survivor.pk} | _get_changed_fields(row, first)
        shortened.append(ChangeStep(row, changes, watched=tuple(changes), joins_periods=True))
        adds += [AddStep(_copy_for_period(row, piece, sides.survivor)) for piece in others]
    moves = [MoveStep(moved)] if moved else []
    # Deputy mandates are deleted or shortened first, so that no step violates a database constraint.
    return [*drops, *shortened, *moves, *adds, *collisions]


def _get_changed_fields(row: Mandate, piece: Term) -> dict:
    """Return the fields that change when a mandate is shortened. A new end clears the end reason."""
    values = {"start_on": piece.start_on, "end_on": piece.end_on}
    if piece.end_on != row.end_on:
        values["end_reason"] = ""
    return {name: value for name, value in values.items() if value != getattr(row, name)}


def _copy_for_period(row: Mandate, piece: Term, person: Person) -> Mandate:
    mandate = copy(row)
    mandate.pk = None
    mandate.person = person
    for name, value in _get_changed_fields(row, piece).items():
        setattr(mandate, name, value)
    return mandate


def merge_person_participants(sides: MergeSides) -> list:
    """Return the steps that merge two people's participant rows.

    A person cannot be a guest twice at one meeting, nor a guest at a meeting not yet opened where they sit.
    """
    survivor = _group_by_meeting(sides.survivor_rows)
    absorbed = _group_by_meeting(sides.absorbed_rows)
    pairs = []
    for meeting in sorted(survivor.keys() & absorbed.keys()):
        (seats, guest) = survivor[meeting]
        (their_seats, their_guest) = absorbed[meeting]
        if guest and their_guest:
            pairs.append((guest, their_guest))
        # Once the meeting has been opened, a guest's row is kept as the record of their attendance.
        elif guest and their_seats and guest.meeting.opened_at is None:
            pairs.append((their_seats[0], guest))
        elif their_guest and seats and their_guest.meeting.opened_at is None:
            pairs.append((seats[0], their_guest))
    return _merge_pairs_and_move_others(sides, pairs)


def merge_presences(sides: MergeSides) -> list:
    """Return the steps that merge presences, or an obstacle while one of the people sits in a meeting.

    A person who sits for a member votes through their account, so they must not be given another's meanwhile.
    """
    given_an_account = []
    if sides.absorbed.user_id:
        given_an_account += sides.survivor_rows
    if sides.survivor.user_id:
        given_an_account += sides.absorbed_rows
    for row in given_an_account:
        meeting = row.participant.meeting
        if row.left_at is None and _is_ongoing(meeting) and not row.participant.is_guest:
            message = f"L’une des deux siège à « {meeting} » : fusionnez après la séance."
            return [MergeObstacle(message)]
    return move_all_rows(sides)


def _is_ongoing(meeting: Meeting) -> bool:
    return meeting.state != Meeting.State.CANCELLED and not is_over(meeting)


def _group_by_meeting(rows: Iterable[Participant]) -> dict[int, tuple[list[Participant], Participant | None]]:
    """Return (the member rows, the guest row or None), by meeting id."""
    by_meeting = {}
    for row in rows:
        seats, guest = by_meeting.get(row.meeting_id, ([], None))
        by_meeting[row.meeting_id] = (seats, row) if row.is_guest else ([*seats, row], guest)
    return by_meeting


def merge_organisation_participants(sides: MergeSides) -> list:
    """Return the steps that leave the merged organisation one participant row per assembly."""
    survivor_by_meeting = {row.meeting_id: row for row in sides.survivor_rows if _is_member_row(row)}
    pairs = [
        (survivor_by_meeting[row.meeting_id], row)
        for row in sides.absorbed_rows
        if _is_member_row(row) and row.meeting_id in survivor_by_meeting
    ]
    return _merge_pairs_and_move_others(sides, pairs)


def _is_member_row(row: Participant) -> bool:
    return not row.is_guest and row.seat_id is None


def _merge_pairs_and_move_others(sides: MergeSides, pairs: Sequence[tuple[Participant, Participant]]) -> list:
    merged_rows = [row for _, row in pairs]
    moved = [row for row in sides.absorbed_rows if row not in merged_rows]
    moves = [MoveStep(moved)] if moved else []
    return [*merge_participants(pairs), *moves]


#: A person has one candidacy per election. The result of the ballot keeps the votes for both names.
drop_duplicate_candidacies = drop_duplicates(
    lambda row: row.resolution_id,
    lambda row: (
        f"Les deux fiches sont candidates pour {row.resolution.name_in_messages} : une seule candidature "
        "est conservée."
    ),
)


def merge_candidacies(sides: MergeSides) -> list:
    """Return the steps that merge candidacies, or an obstacle while an election is pending.

    Votes, and the seat they give, must not pass to another person before the result is proclaimed.
    """
    survivor_election_ids = {row.resolution_id for row in sides.survivor_rows}
    for row in sides.absorbed_rows:
        election = row.resolution
        meeting = row.resolution.item.meeting
        if _is_ongoing(meeting) and election.state == Resolution.State.PREPARED:
            changes_name = (
                not row.withdrawn
                and election.pk not in survivor_election_ids
                and str(row) != str(sides.survivor)
            )
            if changes_name or election.ballots.exists():
                return [MergeObstacle(f"{row} se présente à « {meeting} » : fusionnez après l’élection.")]
    return drop_duplicate_candidacies(sides)


#: Only the foreign key is watched: a mandate that ends or a rebuilt participant list must not prevent undoing
#: the merge.
MANDATE_OPTIONS = RelationLabels(singular="mandat dans une instance", plural="mandats dans les instances")
PARTICIPANT_OPTIONS = {
    "singular": "convocation à une séance",
    "plural": "convocations à des séances",
    "related": ("meeting__rule_set", "organisation", "person", "seat__body"),
}

registry.register_relations(
    "people.Person",
    MergeRelation(
        "governance.Mandate",
        "person",
        merge_mandates,
        watched=("person",),
        related=("seat__body",),
        **MANDATE_OPTIONS,
    ),
    MergeRelation(
        "governance.Participant",
        "person",
        merge_person_participants,
        watched=("person",),
        **PARTICIPANT_OPTIONS,
    ),
    MergeRelation("governance.Approval", "person", watched=("person",)),
    MergeRelation("governance.Meeting", "president", watched=("president",)),
    MergeRelation(
        "governance.OfficerDetails",
        "person",
        drop_duplicates(lambda row: "one"),
        singular="fiche de dirigeant",
        plural="fiches de dirigeant",
    ),
    MergeRelation("governance.Answer", "deputy", watched=("deputy",)),
    MergeRelation(
        "governance.Candidate",
        "person",
        merge_candidacies,
        watched=("person",),
        related=("resolution__item__meeting",),
        singular="candidature",
        plural="candidatures",
    ),
    MergeRelation("governance.Candidate", "deputy", watched=("deputy",)),
    MergeRelation("governance.WrittenVote", "voter", watched=("voter",)),
    MergeRelation(
        "governance.Resolution", "owner", watched=("owner",), singular="décision", plural="décisions"
    ),
    MergeRelation(
        "governance.Presence",
        "person",
        merge_presences,
        watched=("person",),
        related=("participant__meeting",),
        singular="présence",
        plural="présences",
    ),
)
registry.register_relations(
    "organisations.Organisation",
    MergeRelation("governance.Mandate", "organisation", watched=("organisation",), **MANDATE_OPTIONS),
    MergeRelation("governance.Candidate", "organisation", watched=("organisation",)),
    MergeRelation(
        "governance.Participant",
        "organisation",
        merge_organisation_participants,
        watched=("organisation",),
        **PARTICIPANT_OPTIONS,
    ),
)
