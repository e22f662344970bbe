"""The personal link to an organisation's page, and the copies that its correspondents receive."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.conf import settings
from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse

from association.organisations.models import Organisation, OrganisationContact
from association.people.models import Person
from association.people.recipients import get_billing_recipient
from cms.core.dated import ends_after_q, today
from cms.links.tokens import PersonalLink
from cms.mail.models import Message
from cms.mail.repeats import is_sending_again
from cms.mail.services import AttachmentFile, queue_email

Role = OrganisationContact.Role


class OrganisationLink(PersonalLink[Organisation]):
    """The link that opens a member's page to a representative or a contact, for as long as they are one."""

    purpose = "membership.organisation"
    url_name = "organisation_page"
    own_mail_kinds = (
        "membership.page_link",
        "membership.confirmation",
        "membership.year_statement",
        "requests.reminder",
    )
    request_url_name = "organisation_page_request"
    #: It outlasts the year between two confirmations, each of which brings a new one.
    max_age = timedelta(days=400)

    @classmethod
    def get_queryset(cls) -> QuerySet[Organisation]:
        """Return the admitted organisations. Anybody can apply in the name of a hospital."""
        model: Any = Organisation._meta.get_field("memberships").related_model
        # The stored status follows a planned end only when a job has run.
        running = model.objects.open().filter(ends_after_q(today(), "ended_on"))
        admitted = running.exclude(status=model.Status.CANDIDATE)
        return Organisation.objects.filter(Exists(admitted.filter(organisation=OuterRef("pk"))))

    def get_allowed_recipients(self) -> Iterator[Person | str]:
        yield from get_record_keepers(self.target)
        yield from get_contact_emails(self.target, Role.values)


def get_contacts(organisation: Organisation | int, roles: Collection[str]) -> QuerySet[OrganisationContact]:
    """Return the contacts that an organisation has in these roles, in their order."""
    return OrganisationContact.objects.filter(organisation=organisation, role__in=roles)


def get_contact_emails(organisation: Organisation, roles: Collection[str]) -> list[str]:
    """Return the lower-case e-mail addresses of the contacts in these roles, each once."""
    return list(dict.fromkeys(contact.email.lower() for contact in get_contacts(organisation, roles)))


def get_record_keepers(organisation: Organisation) -> Iterator[Person | str]:
    """Yield those who keep the record of an organisation.

    They are its representatives, its correspondents, and the mailbox that is written to for lack of both.
    """
    terms = organisation.representatives.authorised().select_related("person")
    for term in terms.exclude(person__source=Person.ERASED):
        yield term.person
    yield from get_contact_emails(organisation, [Role.CORRESPONDENT])
    if recipient := get_billing_recipient(organisation, None):
        yield recipient.record if isinstance(recipient.record, Person) else recipient.address.lower()


def get_page_url(organisation: Organisation, reader: Person | str) -> str:
    """Return where a person or an address asks for an organisation's page, or "" if it is not theirs."""
    if isinstance(reader, str):
        reader = reader.lower()
    link = OrganisationLink(organisation, reader)
    is_admitted = OrganisationLink.get_queryset().filter(pk=organisation.pk).exists()
    if not is_admitted or reader not in link.get_allowed_recipients():
        return ""
    return settings.SITE_URL + reverse(link.request_url_name)


def get_copy_addresses(organisation: Organisation, address: str, role: str = Role.CORRESPONDENT) -> list[str]:
    """Return the contacts' addresses that get a copy of an e-mail to `address`. Lists prefetch `contacts`."""
    emails = [contact.email.lower() for contact in organisation.contacts.all() if contact.role == role]
    return [email for email in dict.fromkeys(emails) if email != address.lower()]


def format_with_copies(address: str, copies: Collection[str]) -> str:
    """Return an address as a preview shows it, followed by those that are in copy."""
    return f"{address} (en copie : {', '.join(copies)})" if copies else address


@dataclass(frozen=True)
class Copy:
    """What an e-mail says of itself as a copy: who received the original, and for which organisation."""

    addressee: str
    organisation: Organisation


def send_copies(
    original: Message,
    *,
    organisation: Organisation,
    template: str,
    context: Mapping[str, object],
    get_own_context: Callable[[str], Mapping[str, object]] | None = None,
    addressee: str = "",
    attachments: Collection[AttachmentFile] = (),
    role: str = Role.CORRESPONDENT,
    key: str = "",
    links_to_page: bool = True,
) -> None:
    """Send an organisation's contacts of one role a copy of an e-mail, with the way to ask for their page.

    Args:
        context: The variables of the template. They must hold no link that votes or signs: the template
            gets `copy`, and leaves out its button and what it says of the link.
        get_own_context: It gives the variables that are particular to one address, such as its own link.
        addressee: The name of whoever received the original. It defaults to their address.
        key: What identifies an e-mail that has several originals, so that it is copied once.
        links_to_page: False when the page is about to close.
    """
    if is_sending_again():
        return
    copy = Copy(addressee or original.address, organisation)
    for address in get_copy_addresses(organisation, original.address, role):
        page_url = get_page_url(organisation, address) if links_to_page else ""
        own_context = get_own_context(address) if get_own_context else {}
        queue_email(
            kind="membership.copy",
            to=address,
            template=template,
            context={**context, **own_context, "copy": copy, "organisation_page_url": page_url},
            recipient=organisation,
            attachments=attachments,
            reply_to=original.reply_to,
            key=f"copy:{key or original.message_id}:{address}",
        )
