"""Services that renew or end an agreement, and remind its owner before it expires."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from typing import TYPE_CHECKING

from django.core.exceptions import ValidationError
from django.db import transaction

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.core.locks import lock_record
from steering.agreements.models import LAST_ALERT_LEVEL
from steering.models import Agreement
from steering.reminders import remind_owner

if TYPE_CHECKING:
    from association.governance.models import Resolution
    from association.people.models import User


FIELDS_COPIED_ON_RENEWAL = (
    "kind", "title", "organisation", "other_parties", "person", "purpose", "procedure", "project",
    "renews_tacitly", "notice_months", "owner", "public",
)  # fmt: skip


def _set_last_day(agreement: Agreement, last_on: date, action: str, user: User | None) -> None:
    if last_on < agreement.start_on:
        raise BusinessRuleError(
            f"Cette convention commence le {french_date(agreement.start_on)} : choisissez une date "
            "ultérieure."
        )
    audit.record(agreement, action, user=user, changes={"last_on": [agreement.last_on, last_on]})
    agreement.last_on = last_on
    agreement.renews_tacitly = False
    agreement.save()


def check_not_renewed(agreement: Agreement) -> None:
    """Raise BusinessRuleError if the agreement has a renewal."""
    if hasattr(agreement, "renewal"):
        raise BusinessRuleError("Cette convention est déjà renouvelée.")


@transaction.atomic
def renew_agreement(
    *,
    agreement: Agreement,
    start_on: date,
    user: User | None = None,
    **terms: date | Decimal | Resolution | str | None,
) -> Agreement:
    """Create and return the renewal of an agreement. The old one ends the day before at the latest.

    Args:
        **terms: The renewal's `last_on`, `amount`, `decision` and `decided_by`.

    Raises:
        BusinessRuleError: The agreement is already renewed, or the dates or terms are invalid.
    """
    agreement = lock_record(agreement)
    check_not_renewed(agreement)
    copied = {name: getattr(agreement, name) for name in FIELDS_COPIED_ON_RENEWAL}
    renewal = Agreement(**copied, **terms, start_on=start_on)
    renewal.renews_tacitly = renewal.renews_tacitly and renewal.last_on is not None
    try:
        renewal.full_clean()
    except ValidationError as error:
        raise BusinessRuleError(" ".join(error.messages)) from None
    last_on = start_on - timedelta(days=1)
    if agreement.last_on and not agreement.renews_tacitly:
        last_on = min(last_on, agreement.last_on)
    agreement.not_renewed = False
    _set_last_day(agreement, last_on, "steering.renew", user)
    renewal.renews = agreement
    renewal.save()
    return renewal


def check_not_settled(agreement: Agreement) -> None:
    """Raise BusinessRuleError if the agreement is renewed, or marked as ending without renewal."""
    if agreement.is_settled:
        raise BusinessRuleError("Le renouvellement ou la fin de cette convention est déjà enregistré.")


@transaction.atomic
def end_agreement(*, agreement: Agreement, last_on: date, user: User | None = None) -> None:
    """End an agreement on a given day, without renewal.

    Raises:
        BusinessRuleError: It is already renewed or ended, or the day is before its start.
    """
    agreement = lock_record(agreement)
    check_not_settled(agreement)
    agreement.not_renewed = True
    _set_last_day(agreement, last_on, "steering.end", user)


@transaction.atomic
def cut_short(*, agreement: Agreement, last_on: date, user: User | None = None) -> None:
    """Bring forward the last day of an agreement, even one whose end or renewal is already recorded.

    Raises:
        BusinessRuleError: The day is before its start.
    """
    agreement = lock_record(agreement)
    agreement.not_renewed = not hasattr(agreement, "renewal")
    _set_last_day(agreement, last_on, "steering.end", user)


def send_agreement_renewal_reminders() -> None:
    """Remind the owner of each agreement that ends soon, once for each `renewal_alert_level`."""
    for agreement in Agreement.objects.to_renew():
        if agreement.ends_on and agreement.ends_on >= today():
            outcome = "sera reconduite pour un an après le" if agreement.renews_tacitly else "prend fin le"
            sentence = (
                f"« {agreement} » {outcome} {french_date(agreement.ends_on)}. Enregistrez son "
                "renouvellement ou sa fin."
            )
            notice = "Dernier rappel. " if agreement.renewal_alert_level == LAST_ALERT_LEVEL else ""
            remind_owner(
                agreement,
                f"À renouveler : {agreement}",
                notice + sentence,
                key=f"agreement:{agreement.pk}:{agreement.ends_on}:{agreement.renewal_alert_level}",
            )
