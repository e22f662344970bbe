"""The requirements that a membership still lacks to be active: the admission decision and signatures."""

from __future__ import annotations

from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet

from association.membership.models import FoundingText, Membership, MembershipRules, Signature
from association.membership.rules import founding_texts


def _build_is_signed(kind: str, on: date | None) -> Exists:
    signatures = Signature.objects.filter(membership=OuterRef("pk"), text__kind=kind)
    return Exists(signatures.filter(signed_on__lte=on) if on else signatures)


def build_lacks_filter(kind: str, on: date | None = None) -> Q:
    """Return the filter for the memberships that have not signed a kind of text, if the rules require it."""
    if kind not in MembershipRules.current().required_texts:
        return Q(pk=None)
    return Q(~_build_is_signed(kind, on))


def annotate_missing_signatures(
    memberships: QuerySet[Membership], on: date | None = None, rules: MembershipRules | None = None
) -> QuerySet[Membership]:
    """Annotate `lacks_<kind>` for each required text: true if it was not signed by `on`, or at all.

    `has_texts` says whether the network has any text to sign.
    """
    required = (rules or MembershipRules.current()).required_texts
    return memberships.annotate(
        has_texts=Exists(FoundingText.objects.all()),
        **{f"lacks_{kind}": ~_build_is_signed(kind, on) for kind in required},
    )


def get_missing_requirements(membership: Membership, status: str | None = None) -> list[str]:
    """Return French labels for what the membership lacks, or nothing once it is active or has ended.

    Args:
        membership: Must be loaded with `annotate_missing_signatures()`.
        status: The status to assume. It defaults to the `status_on` annotation, or else the stored status.
    """
    status = status or getattr(membership, "status_on", membership.status)
    unsigned = [kind for kind in founding_texts.TextKind if getattr(membership, f"lacks_{kind}", False)]
    return founding_texts.get_missing_requirements(status, unsigned)
