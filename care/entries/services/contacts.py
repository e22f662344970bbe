"""Services that find the contacts of directory entries and send them e-mails."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable
from datetime import date, timedelta
from typing import cast

from django.db.models import Model, QuerySet
from django.urls import reverse
from django.utils import timezone

from association.membership.representatives.services import get_organisation_recipients
from association.organisations.models import Organisation
from association.people.recipients import Recipient
from care.care_services.services import links
from care.care_services.services.links import DirectoryContactLink
from care.models import CareService, Change, DirectoryContact, Entry
from cms.core.dated import today
from cms.mail.models import Message
from cms.mail.services import queue_email


def get_current_contacts(organisations: Iterable[Organisation | int]) -> QuerySet[DirectoryContact]:
    """Return today's directory contacts of the organisations, except people who have died or left."""
    return (
        DirectoryContact.objects.active()
        .filter(organisation__in=organisations, person__departed_on=None)
        .select_related("person")
    )


def get_contact_recipients(organisation_ids: Iterable[int]) -> defaultdict[int, list[Recipient]]:
    """Return the directory contacts who have an e-mail address, by organisation."""
    recipients = defaultdict(list)
    for contact in get_current_contacts(organisation_ids).prefetch_related("person__emails"):
        if email := contact.person.preferred_email:
            recipients[contact.organisation_id].append(
                Recipient(email, contact.person.formal_name, contact.person)
            )
    return recipients


def group_entries_by_contact[EntryT: Entry](
    entries: Iterable[EntryT],
) -> dict[str, tuple[Recipient, list[EntryT]]]:
    """Return the contacts of these entries, as {e-mail address: (recipient, their entries)}.

    An entry with no named contact falls back on the default recipients of its organisations. An entry with no
    recipient at all is left out.
    """
    entries = [cast(EntryT, entry.specific) for entry in entries]
    organisation_ids = set().union(*(entry.managing_organisation_ids for entry in entries))
    secretaries = get_contact_recipients(organisation_ids)
    default_recipients = get_organisation_recipients(organisation_ids)
    by_email: dict[str, tuple[Recipient, list[EntryT]]] = {}
    for entry in entries:
        if isinstance(entry, CareService):
            named = [Recipient(entry.contact_email.lower(), "", None)] if entry.contact_email else []
        else:
            named = [
                contact
                for organisation_id in entry.managing_organisation_ids
                for contact in secretaries[organisation_id]
            ]
        contacts = named or [
            default_recipients[organisation_id]
            for organisation_id in entry.managing_organisation_ids
            if organisation_id in default_recipients
        ]
        for email, recipient in {contact.address: contact for contact in contacts}.items():
            by_email.setdefault(email, (recipient, []))[1].append(entry)
    return by_email


def email_entry_contacts(
    entries: Collection[Entry],
    name: str,
    context: Callable[[list[Entry]], dict] = lambda entries: {},
    key: str | int | date | None = None,
    min_interval: timedelta | None = None,
) -> int:
    """Send each contact one e-mail about all their entries, and return the number of recipients.

    Care services are managed through a personal link and other entries in Mon espace, so each group has its
    own e-mail.

    Args:
        name: Selects the template `care/entries/emails/<name>.html` and the e-mail kind `care.<name>`.
        context: Receives a contact's entries and returns extra template context. The template always gets
            `entries`, `name`, `by_link` and `path`, the page where the entries are managed.
        key: A deduplication key: a contact receives the e-mail only once per key.
        min_interval: With a key, leaves out the contacts who got this kind of e-mail less than this long ago.
    """
    count = 0
    for by_link in (False, True):
        by_email = group_entries_by_contact(
            [entry for entry in entries if isinstance(entry.specific, CareService) == by_link]
        )
        for email, (recipient, contact_entries) in by_email.items():
            to = links.renew_contact_link(email) if by_link else cast(Model, recipient.record)
            contact_key = f"{to._meta.model_name}{to.pk}"
            if min_interval and _was_emailed(f"care.{name}", contact_key, within=min_interval):
                continue
            path = DirectoryContactLink(to).path if by_link else reverse("espace_boards")
            queue_email(
                kind=f"care.{name}",
                to=email,
                template=f"care/entries/emails/{name}.html",
                context={"name": recipient.name, "entries": contact_entries, "by_link": by_link, "path": path}
                | context(contact_entries),
                recipient=recipient.record,
                key=f"care.{name}:{key}:{contact_key}" if key else None,
            )
            count += 1
    return count


def _was_emailed(kind: str, contact_key: str, *, within: timedelta) -> bool:
    recent = Message.objects.filter(kind=kind, created_at__gt=timezone.now() - within)
    return recent.filter(key__endswith=f":{contact_key}").exists()


def notify_refused_changes(changes: list[Change], *, by: str) -> None:
    """E-mail directory contacts their refused changes, with the reasons.

    Args:
        by: Who refused, in French, capitalized to start a sentence.
    """

    def context(entries: list[Entry]) -> dict[str, object]:
        keys = {entry.pk for entry in entries}
        return {
            "by": by,
            "changes": [(str(change), change.reason) for change in changes if change.entry_id in keys],
        }

    email_entry_contacts({change.entry.specific for change in changes}, "refused", context)


def send_contact_welcome(contact: DirectoryContact) -> None:
    """E-mail a new directory contact where to manage the tumour boards of their organisation."""
    if contact.is_active(max(contact.start_on, today())) and (email := contact.person.preferred_email):
        queue_email(
            kind="care.contact_welcome",
            to=email,
            template="care/entries/emails/contact_welcome.html",
            context={"contact": contact, "address": email},
            recipient=contact.person,
            key=f"care.contact_welcome:{contact.pk}:{contact.person_id}:{contact.organisation_id}",
        )
