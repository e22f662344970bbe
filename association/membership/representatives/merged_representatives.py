"""Merge steps for representatives, when two organisations or two people are merged."""

from collections.abc import Iterator
from datetime import date

from association.membership.models import Membership
from association.membership.representatives.models import Representative
from association.membership.representatives.rules import MergedTerm, resolve_term_conflicts
from association.membership.rules.lifecycle import Status
from association.merging.steps import AddStep, ChangeStep, ConflictNotice, DropStep, MergeSides, MoveStep
from association.organisations.models import Organisation
from association.records.terms import DEPUTY, HOLDER


def merge_representatives(
    sides: MergeSides,
) -> list[DropStep | ChangeStep | MoveStep | AddStep | ConflictNotice]:
    """Return the steps that merge the representatives of two records.

    Duplicate terms become one. A person is not a deputy on the days when they are the holder. If an
    organisation would have two holders on a day, the surviving record's holder stays and the other becomes a
    deputy.
    """
    merging_people = not isinstance(sides.survivor, Organisation)
    discarded = [] if merging_people else _get_applicant_terms(sides)
    rows = {row.pk: row for row in [*sides.survivor_rows, *sides.absorbed_rows] if row not in discarded}
    survivor_ids = {row.pk for row in sides.survivor_rows}
    terms = [_make_term(row, row.pk in survivor_ids, merging_people) for row in rows.values()]
    pieces = {key: [] for key in rows}
    for scope in sorted({_get_scope(row, merging_people) for row in rows.values()}):
        scope_terms = [term for term in terms if _get_scope(rows[term.key], merging_people) == scope]
        for piece in resolve_term_conflicts(scope_terms):
            pieces[piece.key].append(piece)
    inherited_decisions = _get_inherited_decisions(terms, pieces, rows)
    drops = [DropStep(row) for row in discarded]
    shorter = []
    longer = []
    moves = []
    adds = []
    for key, row in rows.items():
        if not pieces[key]:
            scope = _get_scope(row, merging_people)
            same_scope = tuple(item for item in rows.values() if _get_scope(item, merging_people) == scope)
            drops.append(DropStep(row, covered_by=same_scope))
            continue
        # The existing row keeps the earliest piece that has its original role, if there is one.
        first, *others = sorted(pieces[key], key=lambda item: (item.role != row.kind, item.start_on))
        changes = _get_changes(row, first)
        if key in inherited_decisions:
            changes["decision"] = inherited_decisions[key]
        adds += [AddStep(_build_row(row, piece, sides, merging_people)) for piece in others]
        if key not in survivor_ids:
            moves.append(MoveStep([row], changes, joins_periods=True))
        elif changes and row.kind == DEPUTY:
            shorter.append(ChangeStep(row, changes, joins_periods=True))
        elif changes:
            longer.append(ChangeStep(row, changes, joins_periods=True))
    # This order satisfies the database constraints at every step: deputies' terms are shortened first, then
    # holders' terms are extended, then the other rows are moved or added.
    notices = [
        ConflictNotice(f"« {row} » vient d’une candidature : il n’est pas repris.") for row in discarded
    ]
    return [*drops, *shorter, *longer, *moves, *adds, *notices, *_describe_collisions(terms, pieces, rows)]


def _get_applicant_terms(sides: MergeSides) -> list[Representative]:
    """Return the terms to discard because their organisation is only a candidate.

    Anybody can apply in the name of another organisation. If both are candidates, only the terms of one that
    applied online are discarded: when staff entered the other with its representatives, or when its
    membership is the one that the merge does not keep.
    """
    open_memberships = Membership.objects.open().filter(
        organisation__in=[sides.survivor.pk, sides.absorbed.pk]
    )
    statuses = dict(open_memberships.values_list("organisation", "status"))
    all_rows = (*sides.survivor_rows, *sides.absorbed_rows)
    if set(statuses.values()) <= {Status.CANDIDATE}:
        online_ids = set(
            open_memberships.filter(application__isnull=False).values_list("organisation", flat=True)
        )
        online_rows = [row for row in all_rows if row.organisation_id in online_ids]
        if len(online_rows) < len(all_rows):
            return online_rows
        if len(statuses) < 2:
            return []
        superseded = sides.survivor if sides.compared["membership"].taken == "absorbed" else sides.absorbed
        return [row for row in online_rows if row.organisation_id == superseded.pk]
    return [row for row in all_rows if statuses.get(row.organisation_id) == Status.CANDIDATE]


def _make_term(row: Representative, is_kept: bool, merging_people: bool) -> MergedTerm:
    person = None if merging_people else row.person_id
    return MergedTerm(person, row.kind, row.start_on, row.end_on, row.pk, is_kept=is_kept)


def _get_scope(row: Representative, merging_people: bool) -> int:
    """Return a key shared by the rows that belong to the same organisation after the merge."""
    return row.organisation_id if merging_people else 0


def _get_changes(row: Representative, piece: MergedTerm) -> dict[str, str | date | None]:
    values = {"kind": piece.role, "start_on": piece.start_on, "end_on": piece.end_on}
    return {name: value for name, value in values.items() if value != getattr(row, name)}


def _build_row(
    row: Representative, piece: MergedTerm, sides: MergeSides, merging_people: bool
) -> Representative:
    return Representative(
        organisation_id=row.organisation_id if merging_people else sides.survivor.pk,
        person_id=sides.survivor.pk if merging_people else row.person_id,
        kind=piece.role,
        start_on=piece.start_on,
        end_on=piece.end_on,
        decision=row.decision,
    )


def _find_duplicates(
    terms: list[MergedTerm], pieces: dict[int, list[MergedTerm]], rows: dict[int, Representative]
) -> Iterator[tuple[Representative, Representative]]:
    """Yield (dropped row, equivalent kept row) for each term that is on both records."""
    for term in terms:
        if term.is_kept or pieces[term.key]:
            continue
        for other in terms:
            is_same = (other.is_kept, other.person, other.role) == (True, term.person, term.role)
            same_organisation = (
                rows[other.key].organisation_id == rows[term.key].organisation_id or term.person
            )
            if is_same and same_organisation and term.overlaps(other):
                yield rows[term.key], rows[other.key]
                break


def _get_inherited_decisions(
    terms: list[MergedTerm], pieces: dict[int, list[MergedTerm]], rows: dict[int, Representative]
) -> dict[int, str]:
    """Return the decision of a dropped duplicate for each kept row that has none, by primary key."""
    return {
        survivor.pk: dropped.decision
        for dropped, survivor in _find_duplicates(terms, pieces, rows)
        if dropped.decision and not survivor.decision
    }


def _describe_collisions(
    terms: list[MergedTerm], pieces: dict[int, list[MergedTerm]], rows: dict[int, Representative]
) -> Iterator[ConflictNotice]:
    for _, survivor in _find_duplicates(terms, pieces, rows):
        yield ConflictNotice(f"« {survivor} » est en double : les deux mandats sont fusionnés.")
    for term in terms:
        demoted = [piece for piece in pieces[term.key] if term.role == HOLDER != piece.role]
        if demoted:
            since = min(piece.start_on for piece in demoted)
            holder = next(
                other
                for other in terms
                if other.role == HOLDER
                and other.person != term.person
                and _is_holder_on(pieces[other.key], since)
            )
            yield ConflictNotice(
                f"{rows[holder.key].person} reste représentant ; {rows[term.key].person} devient suppléant à "
                f"partir du {since:%d/%m/%Y}."
            )


def _is_holder_on(pieces: list[MergedTerm], day: date) -> bool:
    return any(piece.role == HOLDER and piece.covers(day) for piece in pieces)
