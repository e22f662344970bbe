"""Services that follow the decision on a candidate: its welcome and first dues, or its refusal."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import TextChoices

from association.finance.services.invoices import check_can_invoice
from association.membership.dues.rules import DueState
from association.membership.dues.services import dues
from association.membership.joining.services import signing
from association.membership.joining.services.applicant_contacts import add_applicant_contacts
from association.membership.joining.services.applications import ApplicationLink
from association.membership.models import Due, Membership, MembershipEvent
from association.membership.rules.lifecycle import EventKind, Status
from association.membership.services import memberships
from association.people.organisation_links import send_copies
from association.people.recipients import Recipient
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.locks import lock_record
from cms.mail.models import Message
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.people.models import User

#: An older admission is history that somebody is entering, so no welcome is offered.
MAX_WELCOME_DELAY_DAYS = 90


class DuesCall(TextChoices):
    FULL = "full", "Appeler l’année entière"
    PRO_RATA = "pro_rata", "Appeler au prorata"
    LATER = "later", "Ne pas appeler maintenant"


@dataclass(frozen=True)
class WelcomeEmail:
    """The e-mail that a new or reinstated member can be sent, with its French name."""

    label: str
    recipient: Recipient


@transaction.atomic
def admit(*, membership: Membership, on: date, decision: str = "", user: User | None = None) -> Membership:
    """Admit a candidate, and record the contacts of its application. Nothing is sent: see `welcome()`.

    Raises:
        BusinessRuleError: In the same cases as memberships.admit().
    """
    membership = memberships.admit(membership=membership, on=on, decision=decision, user=user)
    add_applicant_contacts(membership)
    return membership


def get_welcome_email(membership: Membership) -> WelcomeEmail | None:
    """Return the e-mail that `welcome()` would send: a signing link if a text remains to sign, or a welcome.

    There is none if no address is known, if it was already sent, or if the admission is old.
    """
    recipient = signing.get_signing_recipient(membership)
    if recipient is None:
        return None
    if membership.status == Status.ADMITTED:
        was_sent = membership.signing_links.filter(campaign=None).exists()
        if was_sent or not signing.get_unsigned_texts(membership):
            return None
        return WelcomeEmail("l’e-mail de bienvenue et son lien de signature", recipient)
    arrival = _get_last_arrival(membership)
    if membership.status != Status.ACTIVE or arrival is None:
        return None
    is_old = (today() - arrival.on).days > MAX_WELCOME_DELAY_DAYS
    if is_old or Message.objects.filter(key=_get_welcome_key(arrival)).exists():
        return None
    if arrival.kind == EventKind.REINSTATEMENT:
        return WelcomeEmail("l’e-mail qui annonce la levée de la suspension", recipient)
    if membership.signing_links.filter(campaign=None).exists():
        return None  # The signing link came with the welcome.
    return WelcomeEmail("l’e-mail de bienvenue", recipient)


def get_dues_offer(membership: Membership) -> dues.AdmissionDues | None:
    """Return what a member can be asked for this year, or None if its due is called, exempt or zero."""
    year = today().year
    due = Due.objects.with_balance().filter(membership=membership, year=year).first()
    if due:
        if due.state != DueState.TO_CALL:
            return None
        share = dues.get_pro_rata(due)
        pro_rata = share if share.amount < due.net_amount else None
        return dues.AdmissionDues(year, due.net_amount, get_refusal(check_can_invoice), pro_rata)
    period = membership.college_periods.active().first()
    if period is None:
        return None
    offer = dues.get_admission_dues(
        college=period.college, organisation=membership.organisation, joined_on=membership.active_from
    )
    return None if offer.amount == 0 else offer


def has_call_started() -> bool:
    """Return whether any member has been called for this year's dues."""
    return Due.objects.filter(year=today().year, invoice__isnull=False).exists()


def check_can_welcome(membership: Membership) -> None:
    """Raise BusinessRuleError unless a membership is admitted or active."""
    if membership.status not in (Status.ADMITTED, Status.ACTIVE):
        raise BusinessRuleError(f"« {membership} » est au statut « {membership.get_status_display()} ».")


@transaction.atomic
def welcome(
    *,
    membership: Membership,
    send_email: bool = False,
    dues_call: str = DuesCall.LATER,
    user: User | None = None,
) -> None:
    """Send the e-mail of `get_welcome_email()` and call the dues of `get_dues_offer()`, as staff chose.

    What is already done is not done again.

    Raises:
        BusinessRuleError: The membership is neither admitted nor active, or its dues cannot be called.
    """
    membership = lock_record(membership)
    check_can_welcome(membership)
    if send_email and get_welcome_email(membership):
        if membership.status == Status.ADMITTED:
            signing.send_signing_link(membership=membership, user=user)
        else:
            _send_welcome(membership)
    offer = None if dues_call == DuesCall.LATER else get_dues_offer(membership)
    if offer is None:
        return
    share = offer.pro_rata if dues_call == DuesCall.PRO_RATA else None
    dues.call_member_dues(
        membership=membership,
        year=offer.year,
        amount=share.amount if share else None,
        reason=share.reason if share else "",
        user=user,
    )


def _get_last_arrival(membership: Membership) -> MembershipEvent | None:
    return membership.events.filter(kind__in=[EventKind.ADMISSION, EventKind.REINSTATEMENT]).last()


def _get_welcome_key(arrival: MembershipEvent) -> str:
    key = f"membership.welcome:{arrival.membership_id}"
    return key if arrival.kind == EventKind.ADMISSION else f"{key}:{arrival.pk}"


def _send_welcome(membership: Membership) -> None:
    arrival = _get_last_arrival(membership)
    recipient = signing.get_signing_recipient(membership)
    if arrival is None or recipient is None:
        return
    is_reinstated = arrival.kind == EventKind.REINSTATEMENT
    template = "association/membership/joining/emails/welcome.html"
    context = {"membership": membership, "name": recipient.name, "is_reinstated": is_reinstated}
    message = queue_email(
        kind="membership.welcome",
        to=recipient.address,
        template=template,
        context=context,
        recipient=recipient.record or membership.organisation,
        key=_get_welcome_key(arrival),
    )
    send_copies(
        message,
        organisation=membership.organisation,
        template=template,
        context=context,
        addressee=recipient.name,
    )


@transaction.atomic
def refuse(
    *, membership: Membership, on: date, reason: str, decision: str = "", user: User | None = None
) -> Membership:
    """Refuse a candidate, and e-mail the reason to its contact if it applied online."""
    membership = memberships.refuse(membership=membership, on=on, reason=reason, decision=decision, user=user)
    application = getattr(membership, "application", None)
    if application is not None and application.has_contact:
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
