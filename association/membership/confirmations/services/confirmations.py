"""Services for the yearly confirmation: staff open it, and settle the remarks of its answers."""

from __future__ import annotations

from datetime import date

from django.db import IntegrityError, transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.membership.confirmations.request_kinds import check_none_running
from association.membership.models import Confirmation, ConfirmationCampaign, Membership
from association.organisations.models import Organisation
from association.people.models import User
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_creation, lock_record
from cms.requests.kinds import get_kind
from cms.requests.services import ask


def get_member_organisations(on: date | None = None) -> QuerySet[Organisation]:
    """Return the organisations that are members on a date (today by default), sorted by name."""
    members = Membership.objects.active(on).order_by().values("organisation")
    return Organisation.objects.filter(pk__in=members).order_by("search_text", "pk")


@transaction.atomic
def open_campaign(*, year: int, deadline: date, user: User | None = None) -> ConfirmationCampaign:
    """Open the confirmation campaign of a year and e-mail a link to every member.

    Members without an e-mail address are included in the campaign all the same.

    Args:
        deadline: The last day on which the links work, inclusive.

    Raises:
        BusinessRuleError: The deadline is not in the future, the year already has a campaign, another
            campaign is still open, or the network has no members.
    """
    if deadline <= timezone.localdate():
        raise BusinessRuleError("La date limite de réponse doit être dans le futur.")
    lock_creation(ConfirmationCampaign)
    check_none_running(ConfirmationCampaign.objects.exclude(year=year))
    try:
        with transaction.atomic():
            campaign = ConfirmationCampaign.objects.create(year=year, due_on=deadline, opened_by=user)
    except IntegrityError:
        raise BusinessRuleError(f"La confirmation de {year} est déjà ouverte.") from None
    if not get_member_organisations().exists():
        raise BusinessRuleError("Le réseau n’a pas encore d’adhérent : il n’y a personne à interroger.")
    audit.record(campaign, "membership.open_confirmation", user=user, changes={"due_on": [None, deadline]})
    ask(kind=get_kind(Confirmation), campaign=campaign, user=user)
    return campaign


@transaction.atomic
def settle(*, confirmation: Confirmation, settlement: str, user: User | None = None) -> Confirmation:
    """Mark a member's remarks about people as processed. `settlement` describes what staff did.

    Raises:
        BusinessRuleError: There are no remarks, or they are already processed.
    """
    confirmation = lock_record(confirmation)
    check_to_settle(confirmation)
    confirmation.settled_at = timezone.now()
    confirmation.settled_by = user
    confirmation.settlement = settlement.strip()
    confirmation.save(update_fields=["settled_at", "settled_by", "settlement"])
    audit.record(confirmation, "membership.settle_confirmation", user=user)
    return confirmation


def check_to_settle(confirmation: Confirmation) -> None:
    """Raise BusinessRuleError unless an answer asks for changes of people that staff have not handled."""
    if not confirmation.remarks:
        raise BusinessRuleError("Aucun changement de personnes n’a été demandé.")
    if confirmation.settled_at:
        raise BusinessRuleError("Ces changements sont déjà traités.")
