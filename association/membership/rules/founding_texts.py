"""The founding texts of a network, and what a membership lacks to be active, in words.

Which of them a member signs is the network's choice (MembershipRules.required_texts).
"""

from collections.abc import Collection

from django.db.models import TextChoices

from association.membership.rules.lifecycle import Status


class TextKind(TextChoices):
    FOUNDING_AGREEMENT = "founding_agreement", "Convention constitutive"
    NETWORK_CHARTER = "network_charter", "Charte du réseau"
    STATUTES = "statutes", "Statuts"
    INTERNAL_RULES = "internal_rules", "Règlement intérieur"
    SPECIFICATIONS = "specifications", "Cahier des charges"


DECISION = "la décision d’admission"
SIGNED = {
    TextKind.FOUNDING_AGREEMENT: "la convention constitutive signée",
    TextKind.NETWORK_CHARTER: "la charte du réseau signée",
    TextKind.STATUTES: "les statuts signés",
    TextKind.INTERNAL_RULES: "le règlement intérieur signé",
    TextKind.SPECIFICATIONS: "le cahier des charges signé",
}


def missing(status: str | None, unsigned: Collection[str]) -> list[str]:
    """What keeps a membership from being active; nothing once it is, or is over.

    unsigned: the required texts of which no version is signed.
    """
    if status not in (Status.CANDIDATE, Status.ADMITTED):
        return []
    texts = [words for kind, words in SIGNED.items() if kind in unsigned]
    return [DECISION, *texts] if status == Status.CANDIDATE else texts


def among_required(words: Collection[str], required: Collection[str]) -> list[str]:
    """Of what missing() says, what this network requires."""
    others = {said for kind, said in SIGNED.items() if kind not in required}
    return [said for said in words if said not in others]


def signed_by(signatory: str, capacity: str) -> str:
    """Who signed, and in what capacity; nobody knows any more of some texts signed before the site."""
    return ", ".join(filter(None, (signatory, capacity))) or "signataire inconnu"
