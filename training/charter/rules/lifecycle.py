"""The state machine of a charter: submitted, reviewed by a second user, signed, then published."""

from __future__ import annotations

from django.db.models import TextChoices


class CharterState(TextChoices):
    DRAFT = "draft", "En préparation"
    SUBMITTED = "submitted", "À relire"
    REVIEWED = "reviewed", "À signer"
    SIGNED = "signed", "Signé"
    PUBLISHED = "published", "En ligne"
    AMENDED = "amended", "Remplacé"
    CLOSED = "closed", "Clôturé"

    @classmethod
    def unsigned_states(cls) -> frozenset[CharterState]:
        """Return the unsigned states, in which the content can still change."""
        return frozenset({cls.DRAFT, cls.SUBMITTED, cls.REVIEWED})

    @classmethod
    def signed_states(cls) -> frozenset[CharterState]:
        """Return the signed states, in which the content never changes again."""
        return frozenset(cls) - cls.unsigned_states()

    @classmethod
    def unpublished_states(cls) -> frozenset[CharterState]:
        """Return the states that precede publication. A course has at most one charter in these states."""
        return cls.unsigned_states() | {cls.SIGNED}

    @classmethod
    def public_states(cls) -> frozenset[CharterState]:
        """Return the states listed in the public register: currently or formerly published."""
        return frozenset({cls.PUBLISHED, cls.AMENDED, cls.CLOSED})


class CharterAction(TextChoices):
    SUBMIT = "submit", "Envoyer en relecture"
    REVIEW = "review", "Relire"
    SIGN = "sign", "Signer"
    SELF_DECLARE = "self_declare", "Déclarer l’absence de financement industriel"
    PUBLISH = "publish", "Mettre en ligne"
    REPLACE = "replace", "Remplacer"
    CLOSE = "close", "Retirer du site"


#: {action: (source states, target state)}
CHARTER_TRANSITIONS = {
    CharterAction.SUBMIT: (frozenset({CharterState.DRAFT}), CharterState.SUBMITTED),
    # A charter can be reviewed again if its content has changed since: a name, a title, the text in force.
    CharterAction.REVIEW: (frozenset({CharterState.SUBMITTED, CharterState.REVIEWED}), CharterState.REVIEWED),
    CharterAction.SIGN: (frozenset({CharterState.REVIEWED}), CharterState.SIGNED),
    CharterAction.SELF_DECLARE: (frozenset({CharterState.DRAFT}), CharterState.SIGNED),
    CharterAction.PUBLISH: (frozenset({CharterState.SIGNED}), CharterState.PUBLISHED),
    CharterAction.REPLACE: (frozenset({CharterState.PUBLISHED}), CharterState.AMENDED),
    CharterAction.CLOSE: (frozenset({CharterState.SIGNED, CharterState.PUBLISHED}), CharterState.CLOSED),
}


def next_state(state: str, action: CharterAction) -> CharterState | None:
    """Return the state that an action leads to, or None if it is not allowed from this state."""
    sources, target = CHARTER_TRANSITIONS[action]
    return target if state in sources else None
