"""Updates governance when two records of people or organisations are merged."""

from copy import copy

from association.governance.meetings.services.meeting_state import is_over
from association.governance.merging_participants import joined
from association.governance.models import Mandate, Meeting, Resolution
from association.merging import registry
from association.merging.registry import Relation
from association.merging.steps import Add, Change, Collision, Drop, Move, Obstacle, drop_duplicates, follow

HOLDER = Mandate.Kind.HOLDER
HOLDER_AND_DEPUTY = "une fiche est titulaire, l’autre suppléante\u00a0: la personne y reste titulaire."


def mandates(sides):
    """Nobody is twice on a seat on one day: a deputy who is also its holder is no deputy on those days."""
    ours = {row.pk for row in sides.kept_rows}
    rows = [*sides.kept_rows, *sides.absorbed_rows]
    drops, cut, moved, adds, said = [], [], [], [], []
    for row in rows:
        holders = tuple(one for one in rows if one.seat_id == row.seat_id and one.kind == HOLDER)
        pieces = [row.term] if row.kind == HOLDER else row.term.outside([one.term for one in holders])
        if pieces == [row.term]:
            moved += [] if row.pk in ours else [row]
            continue
        said.append(Collision(f"«\u00a0{row.seat}\u00a0»\u00a0: {HOLDER_AND_DEPUTY}"))
        if not pieces:
            drops.append(Drop(row, covered_by=holders))
            continue
        # A row stays the mandate it was as long as some day of it is left.
        first, *others = pieces
        cut.append(Change.only(row, person_id=sides.kept.pk, **_changes(row, first)))
        adds += [Add(_piece(row, piece, sides.kept)) for piece in others]
    # In this order no constraint refuses a step: deputies make room first.
    return [*drops, *cut, *([Move(moved)] if moved else []), *adds, *said]


def _changes(row, piece):
    """What a mandate cut short says; why it ended is known of its last day alone."""
    wanted = {"start_on": piece.start_on, "end_on": piece.end_on}
    if piece.end_on != row.end_on:
        wanted["end_reason"] = ""
    return {name: value for name, value in wanted.items() if value != getattr(row, name)}


def _piece(row, piece, person):
    made = copy(row)
    made.pk, made.person = None, person
    for name, value in _changes(row, piece).items():
        setattr(made, name, value)
    return made


def lines_of_person(sides):
    """Nobody is invited twice to a meeting, nor invited to one to come where they sit."""
    kept, absorbed = _by_meeting(sides.kept_rows), _by_meeting(sides.absorbed_rows)
    pairs = []
    for meeting in sorted(kept.keys() & absorbed.keys()):
        (seats, guest), (their_seats, their_guest) = kept[meeting], absorbed[meeting]
        if guest and their_guest:
            pairs.append((guest, their_guest))
        # Once it has begun, who was there as a guest was there as a guest.
        elif guest and their_seats and guest.meeting.opened_at is None:
            pairs.append((their_seats[0], guest))
        elif their_guest and seats and their_guest.meeting.opened_at is None:
            pairs.append((seats[0], their_guest))
    return _followed(sides, pairs)


def presences(sides):
    """Whoever sits for a member votes by their account: they are not given another's while they are there."""
    given_an_account = [
        *(sides.kept_rows if sides.absorbed.user_id else ()),
        *(sides.absorbed_rows if sides.kept.user_id else ()),
    ]
    for row in given_an_account:
        meeting = row.participant.meeting
        goes_on = meeting.state != Meeting.State.CANCELLED and not is_over(meeting)
        if row.left_at is None and goes_on and not row.participant.guest:
            said = f"L’une des deux siège à «\u00a0{meeting}\u00a0»\u00a0: fusionnez après la séance."
            return [Obstacle(said)]
    return follow(sides)


def _by_meeting(rows):
    """{meeting: (lines of members, the line of a guest or None)}."""
    found = {}
    for row in rows:
        seats, guest = found.get(row.meeting_id, ([], None))
        found[row.meeting_id] = (seats, row) if row.guest else ([*seats, row], guest)
    return found


def lines_of_organisation(sides):
    """A member has one line at an assembly, whatever it was called."""
    ours = {row.meeting_id: row for row in sides.kept_rows if _of_member(row)}
    pairs = [
        (ours[row.meeting_id], row)
        for row in sides.absorbed_rows
        if _of_member(row) and row.meeting_id in ours
    ]
    return _followed(sides, pairs)


def _of_member(row):
    return not row.guest and row.seat_id is None


def _followed(sides, pairs):
    gone = [row for _, row in pairs]
    moved = [row for row in sides.absorbed_rows if row not in gone]
    return [*joined(pairs), *([Move(moved)] if moved else [])]


#: One candidacy an election; the result of the ballot keeps the votes of both names.
one_candidacy = drop_duplicates(
    lambda row: row.resolution_id,
    lambda row: (
        f"Les deux fiches sont candidates pour {row.resolution.name_in_messages}\u00a0: "
        "une seule candidature reste."
    ),
)


def candidacies(sides):
    """Votes, and the seat they give, do not pass to another record before the election is proclaimed."""
    theirs_too = {row.resolution_id for row in sides.kept_rows}
    for row in sides.absorbed_rows:
        election, meeting = row.resolution, row.resolution.item.meeting
        goes_on = meeting.state != Meeting.State.CANCELLED and not is_over(meeting)
        if goes_on and election.state == Resolution.State.PREPARED:
            passes = not row.withdrawn and election.pk not in theirs_too and str(row) != str(sides.kept)
            if passes or election.ballots.exists():
                return [
                    Obstacle(
                        f"{row} se présente à «\u00a0{meeting}\u00a0»\u00a0: fusionnez après l’élection."
                    )
                ]
    return one_candidacy(sides)


#: Only who is named is watched: a mandate that ends, a roll drawn again, are no reasons not to undo.
MANDATES = {"singular": "mandat dans une instance", "plural": "mandats dans les instances"}
LINES = {
    "singular": "convocation à une séance",
    "plural": "convocations à des séances",
    "related": ("meeting__rule_set", "organisation", "person", "seat__body"),
}

registry.register_relations(
    "people.Person",
    Relation(
        "governance.Mandate", "person", mandates, watched=("person",), related=("seat__body",), **MANDATES
    ),
    Relation("governance.Participant", "person", lines_of_person, watched=("person",), **LINES),
    Relation("governance.Answer", "deputy", watched=("deputy",)),
    Relation(
        "governance.Candidate",
        "person",
        candidacies,
        watched=("person",),
        related=("resolution__item__meeting",),
        singular="candidature",
        plural="candidatures",
    ),
    Relation("governance.Candidate", "deputy", watched=("deputy",)),
    Relation("governance.Resolution", "owner", watched=("owner",), singular="décision", plural="décisions"),
    Relation(
        "governance.Presence",
        "person",
        presences,
        watched=("person",),
        related=("participant__meeting",),
        singular="présence",
        plural="présences",
    ),
)
registry.register_relations(
    "organisations.Organisation",
    Relation("governance.Mandate", "organisation", watched=("organisation",), **MANDATES),
    Relation("governance.Candidate", "organisation", watched=("organisation",)),
    Relation(
        "governance.Participant",
        "organisation",
        lines_of_organisation,
        watched=("organisation",),
        **LINES,
    ),
)
