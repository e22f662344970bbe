"""The state machine of a charter: sent for signature and signed, or self-declared, then published."""

from __future__ import annotations

from django.db.models import TextChoices


class CharterState(TextChoices):
    DRAFT = "draft", "En préparation"
    SUBMITTED = "submitted", "À signer"
    SIGNED = "signed", "Signé"
    PUBLISHED = "published", "En ligne"
    AMENDED = "amended", "Remplacé"
    CLOSED = "closed", "Clôturé"

    @classmethod
    def unsigned_states(cls) -> frozenset[CharterState]:
        """Return the unsigned states, in which the content can still change."""
        return frozenset({cls.DRAFT, cls.SUBMITTED})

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
    SUBMIT = "submit", "Envoyer à la signature"
    SIGN = "sign", "Signer"
    SELF_DECLARE = "self_declare", "Déclarer l’absence de financement industriel"
    PUBLISH = "publish", "Mettre en ligne"
    REPLACE = "replace", "Remplacer"
    CLOSE = "close", "Retirer du site"


#: {action: (source states, target state)}
CHARTER_TRANSITIONS = {
    # A charter can be sent again, to the same signer or to another.
    CharterAction.SUBMIT: (CharterState.unsigned_states(), CharterState.SUBMITTED),
    CharterAction.SIGN: (frozenset({CharterState.SUBMITTED}), CharterState.SIGNED),
    CharterAction.SELF_DECLARE: (CharterState.unsigned_states(), CharterState.SIGNED),
    CharterAction.PUBLISH: (frozenset({CharterState.SIGNED}), CharterState.PUBLISHED),
    CharterAction.REPLACE: (frozenset({CharterState.PUBLISHED}), CharterState.AMENDED),
    CharterAction.CLOSE: (frozenset({CharterState.SIGNED, CharterState.PUBLISHED}), CharterState.CLOSED),
}


def next_state(state: str, action: CharterAction) -> CharterState | None:
    """Return the state that an action leads to, or None if it is not allowed from this state."""
    sources, target = CHARTER_TRANSITIONS[action]
    return target if state in sources else None
