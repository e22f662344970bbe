"""The state machine of a charter: declared, reviewed by a second user, signed, then published."""

from __future__ import annotations

from enum import StrEnum

from django.db.models import TextChoices


class CharterState(TextChoices):
    DRAFT = "draft", "En préparation"
    FUNDING_DECLARED = "funding_declared", "Financement validé"
    INTERESTS_COMPLETE = "interests_complete", "Liens d’intérêts validés"
    REVIEWED = "reviewed", "Relu"
    SIGNED = "signed", "Signé"
    PUBLISHED = "published", "En ligne"
    AMENDED = "amended", "Remplacé"
    CLOSED = "closed", "Clôturé"

    @classmethod
    def unsigned_states(cls) -> frozenset[CharterState]:
        """Return the unsigned states, in which the content can still change."""
        return frozenset({cls.DRAFT, cls.FUNDING_DECLARED, cls.INTERESTS_COMPLETE, cls.REVIEWED})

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
    DECLARE_FUNDING = "declare_funding", "Valider le financement"
    COMPLETE_INTERESTS = "complete_interests", "Valider les liens d’intérêts"
    REVIEW = "review", "Relire"
    SIGN = "sign", "Signer"
    SELF_DECLARE = "self_declare", "Déclarer l’absence de financement industriel"
    PUBLISH = "publish", "Mettre en ligne"
    REPLACE = "replace", "Remplacer"
    CLOSE = "close", "Retirer du site"


#: {action: (source states, target state)}
CHARTER_TRANSITIONS = {
    CharterAction.DECLARE_FUNDING: (frozenset({CharterState.DRAFT}), CharterState.FUNDING_DECLARED),
    CharterAction.COMPLETE_INTERESTS: (
        frozenset({CharterState.FUNDING_DECLARED}),
        CharterState.INTERESTS_COMPLETE,
    ),
    # A charter can be reviewed again if its content has changed since: a name, a title, the text in force.
    CharterAction.REVIEW: (
        frozenset({CharterState.INTERESTS_COMPLETE, CharterState.REVIEWED}),
        CharterState.REVIEWED,
    ),
    CharterAction.SIGN: (frozenset({CharterState.REVIEWED}), CharterState.SIGNED),
    CharterAction.SELF_DECLARE: (frozenset({CharterState.DRAFT}), CharterState.SIGNED),
    CharterAction.PUBLISH: (frozenset({CharterState.SIGNED}), CharterState.PUBLISHED),
    CharterAction.REPLACE: (frozenset({CharterState.PUBLISHED}), CharterState.AMENDED),
    CharterAction.CLOSE: (frozenset({CharterState.SIGNED, CharterState.PUBLISHED}), CharterState.CLOSED),
}


class ChangedPart(StrEnum):
    """The part of an unsigned charter that has changed."""

    FUNDING = "funding"
    PROGRAMME = "programme"  # The title, themes, team or declared interests.


def next_state(state: str, action: CharterAction) -> CharterState | None:
    """Return the state that an action leads to, or None if it is not allowed from this state."""
    sources, target = CHARTER_TRANSITIONS[action]
    return target if state in sources else None


def get_state_after_change(state: str, changed_part: ChangedPart) -> CharterState:
    """Return the state that a charter goes back to after a change, so that it is checked again.

    Raises:
        ValueError: The charter is signed. Changes belong in the next version.
    """
    if state in CharterState.signed_states():
        raise ValueError("a sealed charter does not change")
    if changed_part == ChangedPart.FUNDING or state == CharterState.DRAFT:
        return CharterState.DRAFT
    return CharterState.FUNDING_DECLARED
