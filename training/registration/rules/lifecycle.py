"""The state machine of a registration: its states and the transitions between them."""

from __future__ import annotations

from django.db.models import TextChoices


class State(TextChoices):
    PENDING = "pending", "À valider"
    CONFIRMED = "confirmed", "Confirmée"
    WAITING = "waiting", "En liste d’attente"
    OFFERED = "offered", "Place proposée"
    CANCELLED = "cancelled", "Annulée"
    REFUSED = "refused", "Refusée"
    ATTENDED = "attended", "Présent"
    ABSENT = "absent", "Absent"

    @classmethod
    def holding(cls) -> frozenset[State]:
        """Return the states in which a registration holds a numbered seat."""
        return frozenset({cls.CONFIRMED, cls.OFFERED, cls.ATTENDED, cls.ABSENT})

    @classmethod
    def withdrawn(cls) -> frozenset[State]:
        """Return the states that end a registration and allow the person to register again."""
        return frozenset({cls.CANCELLED, cls.REFUSED})

    @classmethod
    def upcoming(cls) -> frozenset[State]:
        """Return the states in which the person may still come to attend the session."""
        return frozenset({cls.PENDING, cls.CONFIRMED, cls.WAITING, cls.OFFERED})


class RegistrationTransition(TextChoices):
    APPROVE = "approve", "Valider"
    REFUSE = "refuse", "Refuser"
    OFFER = "offer", "Proposer une place"
    ACCEPT = "accept", "Accepter la place"
    EXPIRE = "expire", "Offre sans réponse"
    PLACE = "place", "Attribuer une place"
    CANCEL = "cancel", "Annuler l’inscription"
    REPLACE = "replace", "Remplacer par un collègue"
    REINSTATE = "reinstate", "Inscription rétablie"
    ATTEND = "attend", "Présence constatée"
    MISS = "miss", "Absence constatée"
    MERGE = "merge", "Inscription en double annulée"


#: {transition: (source states, possible target states)}. Where there are two targets, the service chooses.
REGISTRATION_TRANSITIONS = {
    RegistrationTransition.APPROVE: (frozenset({State.PENDING}), frozenset({State.CONFIRMED, State.WAITING})),
    RegistrationTransition.REFUSE: (frozenset({State.PENDING, State.WAITING}), frozenset({State.REFUSED})),
    RegistrationTransition.OFFER: (frozenset({State.WAITING}), frozenset({State.OFFERED})),
    RegistrationTransition.ACCEPT: (frozenset({State.OFFERED}), frozenset({State.CONFIRMED})),
    RegistrationTransition.EXPIRE: (frozenset({State.OFFERED}), frozenset({State.WAITING, State.CANCELLED})),
    RegistrationTransition.PLACE: (frozenset({State.WAITING, State.OFFERED}), frozenset({State.CONFIRMED})),
    RegistrationTransition.CANCEL: (State.upcoming(), frozenset({State.CANCELLED})),
    RegistrationTransition.REPLACE: (frozenset({State.CONFIRMED}), frozenset({State.CANCELLED})),
    RegistrationTransition.REINSTATE: (
        frozenset({State.CANCELLED}),
        frozenset(State) - State.withdrawn() - {State.OFFERED},
    ),
    # These two follow from the attendance marks once the session is over. A correction switches between them.
    RegistrationTransition.ATTEND: (frozenset({State.CONFIRMED, State.ABSENT}), frozenset({State.ATTENDED})),
    RegistrationTransition.MISS: (frozenset({State.CONFIRMED, State.ATTENDED}), frozenset({State.ABSENT})),
    # This one follows from the merge of two people.
    RegistrationTransition.MERGE: (frozenset(State) - State.withdrawn(), frozenset({State.CANCELLED})),
}


def is_transition_allowed(state: str, transition: RegistrationTransition) -> bool:
    sources, _ = REGISTRATION_TRANSITIONS[transition]
    return state in sources


def can_lead_to(state: str, transition: RegistrationTransition, target: str) -> bool:
    """Return whether a transition can take a registration from `state` to `target`."""
    sources, targets = REGISTRATION_TRANSITIONS[transition]
    return state in sources and target in targets
