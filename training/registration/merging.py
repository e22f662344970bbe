"""The handling of registrations when two people or two organisations are merged."""

from association.merging import registry
from association.merging.registry import MergeRelation
from association.merging.steps import ChangeStep, ConflictNotice, MoveStep
from training.registration.rules.lifecycle import State

#: When a person has two registrations for a session, the one whose state comes first here is kept.
STATE_PRIORITY = (
    State.ATTENDED, State.ABSENT, State.CONFIRMED, State.OFFERED, State.WAITING, State.PENDING,
)  # fmt: skip

#: These fields are cleared when a registration is cancelled.
SEAT_FIELDS = ("seat", "offered_until", "offered_to_all_at")


def merge_registrations(sides):
    """Return the merge steps that leave the person with one active registration per session.

    The most advanced registration stays. The other is cancelled but keeps its supporting records. In a tie,
    that of the recognised person stays, because anybody could have registered a namesake.
    """
    survivor_by_session = {
        row.session_id: row for row in sides.survivor_rows if row.state not in State.withdrawn()
    }
    moved = []
    steps = []
    for row in sides.absorbed_rows:
        other = survivor_by_session.get(row.session_id) if row.state not in State.withdrawn() else None
        if other is None:
            moved.append(row)
            continue
        to_cancel = max(
            row,
            other,
            key=lambda registration: (
                STATE_PRIORITY.index(registration.state),
                registration.person.has_unverified_identity,
            ),
        )
        steps += [
            ChangeStep(to_cancel, {"state": State.CANCELLED.value, **dict.fromkeys(SEAT_FIELDS)}),
            ConflictNotice(f"Deux inscriptions à « {row.session} » : une seule est conservée."),
        ]
        moved.append(row)
    if moved:
        steps.append(MoveStep(moved))
    return steps


labels = {"singular": "inscription à une formation", "plural": "inscriptions à des formations"}
registry.register_relations(
    "people.Person",
    MergeRelation(
        "registration.Registration",
        "person",
        merge_registrations,
        related=("session__course", "person"),
        **labels,
    ),
)
registry.register_relations(
    "organisations.Organisation", MergeRelation("registration.Registration", "organisation", **labels)
)
