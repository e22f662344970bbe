"""Computation of the stored status and dates of memberships from their events and signatures."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date

from django.utils import timezone

from association.membership.models import Membership, MembershipEvent, MembershipRules, Signature
from association.membership.rules.lifecycle import DatedEvent, Status, compute_membership_state
from association.organisations.models import Organisation


def compute_statuses(memberships: Collection[Membership], *, required: Collection[str] | None = None) -> None:
    """Set `status` (as of today), `active_from` and `ended_on` on memberships, without saving them.

    The number of queries is constant.

    Args:
        required: The kinds of text that a member must sign. Defaults to those of MembershipRules.
    """
    if required is None:
        required = MembershipRules.current().required_texts
    membership_ids = [membership.pk for membership in memberships]
    events_by_membership = defaultdict(list)
    signed: dict[int, dict[str, date]] = defaultdict(dict)
    events = MembershipEvent.objects.filter(membership__in=membership_ids).order_by("on", "id")
    for membership_id, kind, day in events.values_list("membership", "kind", "on"):
        events_by_membership[membership_id].append(DatedEvent(kind, day))
    # The earliest signature of each kind of text comes last, so it overwrites the others.
    signatures = Signature.objects.filter(membership__in=membership_ids).order_by("-signed_on")
    for membership_id, kind, day in signatures.values_list("membership", "text__kind", "signed_on"):
        signed[membership_id][kind] = day
    today = timezone.localdate()
    for instance in memberships:
        state = compute_membership_state(
            events_by_membership[instance.pk],
            signed[instance.pk],
            today,
            () if instance.signatures_waived else required,
        )
        instance.status = state.status or Status.CANDIDATE
        instance.active_from = state.active_from
        instance.ended_on = state.ended_on


def explain_not_member(organisation: Organisation, on: date) -> str:
    """Return the French sentences that say why an organisation is not a member on a date, and what to do."""
    refusal = f"{organisation} n’est pas membre du réseau le {on:%d/%m/%Y}"
    membership = organisation.memberships.open().first()
    if membership is None:
        return f"{refusal} : aucune adhésion n’est en cours."
    if membership.status == Status.ADMITTED:
        return (
            f"{refusal} : son admission est enregistrée, mais pas la signature des textes fondateurs. Sur sa "
            "fiche, cliquez sur « Enregistrer une signature ». Si vos statuts n’en exigent pas, décochez ces "
            "textes dans Adhérents › Organisations › Règles d’adhésion."
        )
    if membership.active_from and on < membership.active_from:
        return f"{refusal} : son adhésion commence le {membership.active_from:%d/%m/%Y}."
    return f"{refusal} : voyez son adhésion, au statut « {membership.get_status_display()} », sur sa fiche."
