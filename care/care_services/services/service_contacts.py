"""Operations for the contacts of care services, and for private practitioners who join or withdraw."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet

from care.care_services.services import links
from care.care_services.services.links import DirectoryContactLink
from care.entries.services import changes
from care.entries.services.contacts import email_entry_contacts, group_entries_by_contact
from care.entries.status import REFUSAL_DISPLAY_PERIOD
from care.entries.values import get_entry_values, save_values
from care.models import CareService, Change, ContactLink
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.mailbox_limits import check_mailbox_limit
from cms.mail.models import Message
from cms.mail.personal_data import erase_message_contents
from cms.mail.services import queue_email
from cms.privacy.mentions import REDACTED_PLACEHOLDER

if TYPE_CHECKING:
    from association.people.models import User


#: A listing request that is not verified through its link is deleted after this delay.
VERIFICATION_TIMEOUT = timedelta(days=7)
#: Beyond this number, which one visitor cannot reach in a day, an address's oldest request is deleted.
MAX_UNVERIFIED_REQUESTS = 20
#: An e-mail address with this many entries cannot request more, because its page displays them all.
MAX_SERVICES_PER_EMAIL = 50
WITHDRAWN_TITLE = "Professionnel de ville retiré"
#: The kinds of e-mail that are erased when a professional withdraws. Other kinds are kept, because they
#: record to whom staff sent a link or gave a role.
LINK_EMAIL_KINDS = ("care.join", "care.link")
PROFESSIONAL_EMAIL_KINDS = (
    *LINK_EMAIL_KINDS,
    "care.refused",
    "care.published",
    "care.reminder",
    "care.confirm",
    "care.error_answered",
)


def get_contact_services(address: str) -> list[CareService]:
    """Return the open services whose contact is this e-mail address, directly or for their organisation."""
    candidates = Q(contact_email__iexact=address) | Q(contact_email="", organisation__isnull=False)
    by_email = group_entries_by_contact(
        CareService.objects.running().filter(candidates).select_related("organisation")
    )
    return [
        service
        for email, (_, services) in by_email.items()
        if email.lower() == address.lower()
        for service in services
    ]


@transaction.atomic
def send_link(*, address: str) -> None:
    """E-mail the personal link to an address that a visitor entered, if it is a service's contact.

    Raises:
        BusinessRuleError: The mailbox is over its limit, whether or not it is a contact.
    """
    check_mailbox_limit(purpose="care.link", address=address)
    if get_contact_services(address):
        # Send to the lowercased address that was compared: the Kelvin sign, for example, lowercases to "k".
        _send_link_email(address.lower(), "link")


def check_can_ask_to_confirm(service: CareService) -> None:
    """Raise BusinessRuleError if the service is closed or its contact address is not verified."""
    if service.is_closed or service.awaits_email_verification:
        raise BusinessRuleError("Cette fiche est fermée, ou son adresse e-mail n’est pas confirmée.")


@transaction.atomic
def ask_to_confirm(*, service: CareService, user: User | None = None) -> None:
    """Ask the contact of a service by e-mail to confirm it, at most once a day.

    Raises:
        BusinessRuleError: The service is closed, or has no verified contact.
    """
    check_can_ask_to_confirm(service)
    if not email_entry_contacts([service], "confirm", key=f"{service.pk}:{today()}"):
        raise BusinessRuleError("Aucun destinataire : indiquez l’adresse e-mail du responsable de la fiche.")
    audit.record(service, "care.ask_confirmation", user=user)


@transaction.atomic
def ask_to_join(*, values: dict[str, object]) -> None:
    """Record a private practitioner's listing request, and e-mail them the link that verifies it.

    Anyone can enter any address, so a request never replaces another: the owner of the mailbox chooses. A
    duplicate, or a request for an address with too many entries, is not recorded, but the link is still sent.

    Raises:
        BusinessRuleError: The mailbox is over its limit.
    """
    email = values["contact_email"]
    values = values | {"organisation": None, "awaits_email_verification": True}
    check_mailbox_limit(purpose="care.join", address=str(email))
    waiting = list(_lock_unverified_requests().filter(contact_email__iexact=email))
    verified = CareService.objects.filter(contact_email__iexact=email, awaits_email_verification=False)
    is_duplicate = any(candidate | values == candidate for candidate in map(get_entry_values, waiting))
    if verified.count() < MAX_SERVICES_PER_EMAIL and not is_duplicate:
        changes.create_entry(model=CareService, values=values, checked=False)
        _delete_requests(waiting[: 1 - MAX_UNVERIFIED_REQUESTS])
    _send_link_email(str(email), "join")


@transaction.atomic
def verify_listing_request(*, service: CareService) -> None:
    """Forward a verified request to staff, and delete the other unverified requests of its address."""
    # The addresses are compared again in Python, because `iexact` on PostgreSQL treats a dotless i as an i.
    email = service.contact_email.lower()
    candidates = _lock_unverified_requests().filter(contact_email__iexact=service.contact_email)
    waiting = [candidate for candidate in candidates if candidate.contact_email.lower() == email]
    if service in waiting:
        service = waiting.pop(waiting.index(service))
        save_values(service, {"awaits_email_verification": False})
        changes.request_opening(service, False, None)
        audit.record(service, "care.agree")
        _delete_requests(waiting)


def check_can_withdraw(service: CareService) -> None:
    """Raise BusinessRuleError unless the service is a private practice that has not withdrawn yet."""
    if service.withdrawn_on or not service.is_private_practice:
        raise BusinessRuleError(
            "Seul un professionnel de ville qui y figure peut être retiré de l’annuaire. Pour un "
            "établissement, enregistrez une fermeture."
        )


@transaction.atomic
def withdraw(*, service: CareService, user: User | None = None) -> None:
    """Remove a private practitioner from every directory immediately, and erase their personal data.

    Only an anonymous entry with the withdrawal date remains.

    Raises:
        BusinessRuleError: The service belongs to an organisation, so the authority must validate its closure.
    """
    service = changes.lock_entry(service)
    if service.withdrawn_on:
        return
    check_can_withdraw(service)
    service.changes.filter(state__in=Change.PENDING_STATES).delete()
    service.changes.update(value=None, before="", after="")
    service.changes.exclude(reason="").update(reason=REDACTED_PLACEHOLDER)
    for record in (service, *service.error_reports.all()):
        audit.erase_values(record)
    service.error_reports.all().delete()
    email = service.contact_email
    service.withdrawn_on = today()
    retained_values = {"kind": service.kind, "title": WITHDRAWN_TITLE, "closed_on": today().isoformat()}
    save_values(service, get_entry_values(CareService()) | retained_values)
    audit.record(service, "care.withdraw", user=user)
    _erase_contact_data(email, PROFESSIONAL_EMAIL_KINDS)


@transaction.atomic
def purge_old_listing_requests() -> None:
    """Erase abandoned listing requests and delete expired links.

    A request is abandoned if it is not verified within a week, or not corrected within 90 days of a refusal.
    """
    _delete_requests(_lock_unverified_requests().filter(opened_on__lt=today() - VERIFICATION_TIMEOUT))
    recent_changes = Change.objects.filter(
        Q(state__in=Change.PENDING_STATES) | Q(decided_on__gte=today() - REFUSAL_DISPLAY_PERIOD)
    )
    drafts = CareService.objects.filter(organisation=None, validated_on=None, withdrawn_on=None)
    for service in drafts.filter(changed_on__lt=today() - REFUSAL_DISPLAY_PERIOD).exclude(
        pk__in=recent_changes.values("entry")
    ):
        withdraw(service=service)
    links.delete_expired_contact_links()


def _lock_unverified_requests() -> QuerySet[CareService]:
    return (
        CareService.objects.select_for_update(no_key=True)
        .filter(awaits_email_verification=True)
        .order_by("pk")
    )


def _delete_requests(requests: Iterable[CareService]) -> None:
    for service in requests:
        audit.erase_values(service)
        service.delete()
        # Anyone could have entered this address, so e-mails sent to it for other reasons are kept.
        _erase_contact_data(service.contact_email, LINK_EMAIL_KINDS)


def _erase_contact_data(address: str, kinds: Iterable[str]) -> None:
    """Delete an address's link and blank its e-mails of these kinds, unless it is still a contact."""
    if not address:
        return
    services = get_contact_services(address)
    if not all(service.awaits_email_verification for service in services):
        return
    if services:
        # Only unverified requests remain, which anyone could have made. They only need their link e-mails.
        kinds = set(kinds) - set(LINK_EMAIL_KINDS)
    else:
        ContactLink.objects.filter(address=address.lower()).delete()
    erase_message_contents(Message.objects.filter(address__in={address, address.lower()}, kind__in=kinds))


def _send_link_email(address: str, name: str) -> None:
    context = {"path": DirectoryContactLink(links.renew_contact_link(address)).path}
    queue_email(
        kind=f"care.{name}", to=address, template=f"care/care_services/emails/{name}.html", context=context
    )
