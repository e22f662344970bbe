"""Rules for merging two lists of representatives, leaving one holder per day and no duplicate person."""

from __future__ import annotations

from collections.abc import Hashable, Iterable
from dataclasses import dataclass, replace

from association.records.terms import DEPUTY, HOLDER, Term


@dataclass(frozen=True)
class MergedTerm(Term):
    """A term in a merge. `is_kept` is true if it belongs to the kept record."""

    is_kept: bool = False


def resolve_term_conflicts(terms: Iterable[MergedTerm]) -> list[MergedTerm]:
    """Return the terms of one organisation after a merge. A term may be split into several pieces.

    The kept record's holders keep all their days, and on those days any other holder becomes a deputy. Nobody
    is a deputy twice, or while being the holder. A term of the absorbed record that overlaps and extends a
    kept term of the same person and role is joined to it.
    """
    terms = sorted(terms, key=lambda term: (not term.is_kept, term.start_on))
    holders: list[MergedTerm] = []
    deputies = []
    for term in terms:
        if term.role != HOLDER:
            continue
        remaining = term.subtract(holders)
        same_person = [other for other in holders if other.person == term.person]
        demoted = [piece for part in term.subtract(remaining) for piece in part.subtract(same_person)]
        holders += remaining
        deputies += [replace(piece, role=DEPUTY) for piece in demoted]
    deputy_terms: list[MergedTerm] = []
    original_deputies = [term for term in terms if term.role == DEPUTY]
    for term in original_deputies + deputies:
        same_person = [other for other in holders + deputy_terms if other.person == term.person]
        deputy_terms += term.subtract(same_person)
    return _join_extensions([*holders, *deputy_terms], {term.key: term for term in terms})


def _join_extensions(pieces: list[MergedTerm], originals: dict[Hashable, MergedTerm]) -> list[MergedTerm]:
    """Join each piece of the absorbed record to the kept term that it extends, if there is one."""
    kept = [piece for piece in pieces if piece.is_kept]
    absorbed = [piece for piece in pieces if not piece.is_kept]
    remaining = []
    for piece in absorbed:
        position = next((n for n, term in enumerate(kept) if _is_extension(piece, term, originals)), None)
        if position is None:
            remaining.append(piece)
            continue
        term = kept[position]
        end_on = max(term.end_on, piece.end_on) if term.end_on and piece.end_on else None
        kept[position] = replace(term, start_on=min(term.start_on, piece.start_on), end_on=end_on)
    return [*kept, *remaining]


def _is_extension(piece: MergedTerm, term: MergedTerm, originals: dict[Hashable, MergedTerm]) -> bool:
    touching = piece.start_on == term.end_on or piece.end_on == term.start_on
    same = (piece.person, piece.role) == (term.person, term.role)
    return touching and same and originals[piece.key].overlaps(originals[term.key])
