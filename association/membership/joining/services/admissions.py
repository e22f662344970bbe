"""Services that record the board's decision on a candidate and notify the candidate."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.membership.joining.services import signing
from association.membership.joining.services.applicant_contacts import add_applicant_contacts
from association.membership.joining.services.applications import ApplicationLink
from association.membership.rules.lifecycle import Status
from association.membership.services import memberships
from cms.core.dated import today
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.membership.models import Membership
    from association.people.models import User

#: An older admission is history that somebody is entering, so it sends no welcome.
MAX_WELCOME_DELAY_DAYS = 90


@transaction.atomic
def admit(*, membership: Membership, on: date, decision: str, user: User | None = None) -> Membership:
    """Admit a candidate, and e-mail it a signing link if a founding text remains to be signed, or a welcome.

    An organisation without an e-mail address is admitted all the same, and no e-mail is sent.

    Raises:
        BusinessRuleError: In the same cases as memberships.admit().
    """
    membership = memberships.admit(membership=membership, on=on, decision=decision, user=user)
    add_applicant_contacts(membership)
    if (
        membership.status == Status.ADMITTED
        and signing.get_unsigned_texts(membership)
        and signing.get_signing_recipient(membership)
    ):
        signing.send_signing_link(membership=membership, user=user)
    elif membership.status == Status.ACTIVE and (today() - on).days <= MAX_WELCOME_DELAY_DAYS:
        _send_welcome(membership)
    return membership


def _send_welcome(membership: Membership) -> None:
    if recipient := signing.get_signing_recipient(membership):
        queue_email(
            kind="membership.welcome",
            to=recipient.address,
            template="association/membership/joining/emails/welcome.html",
            context={"membership": membership, "name": recipient.name},
            recipient=recipient.person or membership.organisation,
            key=f"membership.welcome:{membership.pk}",
        )


@transaction.atomic
def refuse(
    *, membership: Membership, on: date, reason: str, decision: str = "", user: User | None = None
) -> Membership:
    """Refuse a candidate, and e-mail the reason to its contact if it applied online."""
    membership = memberships.refuse(membership=membership, on=on, reason=reason, decision=decision, user=user)
    application = getattr(membership, "application", None)
    if application is not None:
        application.answer = reason
        queue_email(
            kind="membership.application_refused",
            to=application.contact_email,
            template="association/membership/joining/emails/application_refused.html",
            context={"application": application, "token": ApplicationLink(application).token},
            recipient=application,
            key=f"membership.application_refused:{application.pk}",
        )
    return membership
