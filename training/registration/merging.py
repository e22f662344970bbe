"""How registrations follow when two records become one."""

from association.merging import registry
from association.merging.registry import Relation
from association.merging.steps import Change, Collision, Move
from training.registration.rules.lifecycle import State

#: Of two registrations of one person for a session, the first of these stays.
WORTH = (
    State.ATTENDED, State.ABSENT, State.CONFIRMED, State.OFFERED, State.WAITING, State.PENDING,
)  # fmt: skip

#: Empty once a registration is cancelled.
TIED_TO_A_PLACE = ("seat", "offered_until", "called_at")


def registrations(sides):
    """One person is signed up once for a session: the registration that went the farthest stays, the other is
    cancelled and keeps what proves it. Of two that are equal, that of a recognised record stays: anybody may
    have signed a namesake up."""
    ours = {row.session_id: row for row in sides.kept_rows if row.state not in State.over()}
    moved, steps = [], []
    for row in sides.absorbed_rows:
        other = ours.get(row.session_id) if row.state not in State.over() else None
        if other is None:
            moved.append(row)
            continue
        goes = max(row, other, key=lambda one: (WORTH.index(one.state), one.person.is_unrecognised))
        steps += [
            Change(goes, {"state": State.CANCELLED.value, **dict.fromkeys(TIED_TO_A_PLACE)}),
            Collision(f"Deux inscriptions à «\u00a0{row.session}\u00a0»\u00a0: une seule reste."),
        ]
        moved.append(row)
    return steps + ([Move(moved)] if moved else [])


words = {"singular": "inscription à une formation", "plural": "inscriptions à des formations"}
registry.register_relations(
    "people.Person",
    Relation(
        "registration.Registration", "person", registrations, related=("session__course", "person"), **words
    ),
)
registry.register_relations(
    "organisations.Organisation", Relation("registration.Registration", "organisation", **words)
)
