"""Requests for erasure follow the person they come from, once they are answered."""

from association.merging import registry
from association.merging.registry import Relation
from association.merging.steps import Obstacle, follow
from association.privacy.models import ErasureRequest

WAITING = (
    "Une demande d’effacement attend sur l’une des fiches\u00a0: elle effacerait aussi l’autre, qui n’a rien "
    "demandé. Répondez-y d’abord."
)


def requests(sides):
    waits = any(row.state == ErasureRequest.State.WAITING for row in (*sides.kept_rows, *sides.absorbed_rows))
    return [Obstacle(WAITING)] if waits else follow(sides)


def waiting_request(rows):
    """Once the records are two again, nothing would tell whose request it is, unless it names an account."""
    if rows.filter(state=ErasureRequest.State.WAITING, user=None).exists():
        return "Une demande d’effacement attend sur la fiche\u00a0: répondez-y d’abord."
    return None


registry.register_relations(
    "people.Person",
    Relation(
        "privacy.ErasureRequest",
        "person",
        requests,
        against_undoing=waiting_request,
        singular="demande d’effacement",
        plural="demandes d’effacement",
    ),
)
