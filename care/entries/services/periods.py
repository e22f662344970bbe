"""The services that begin and end the dated facts of the directories: contacts, and attachments to a 3C."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.core.exceptions import ValidationError
from django.db import transaction

from care.entries.services.contacts import send_contact_welcome
from care.models import CentreAttachment, DirectoryContact
from cms.core import audit
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def add_contact(*, contact: DirectoryContact, user: User | None = None) -> None:
    """Save a new directory contact, and e-mail them.

    Raises:
        BusinessRuleError: The person has left, or opened an account that nobody has verified.
    """
    contact.person.check_not_departed()
    if contact.person.may_be_impostor:
        raise BusinessRuleError(contact.person.unverified_identity_message)
    contact.save()
    audit.record(contact, "wagtail.create", user=user)
    send_contact_welcome(contact)


@transaction.atomic
def end_period(*, row: CentreAttachment | DirectoryContact, on: date, user: User | None = None) -> None:
    """End an attachment or an access before the day `on`. One that would not last a day is deleted."""
    if row.start_on >= on:
        audit.record(row, "wagtail.delete", user=user)
        row.delete()
        return
    audit.record(row, "wagtail.edit", user=user, changes={"end_on": [row.end_on, on]})
    row.end_on = on
    row.save(update_fields=["end_on"])


@transaction.atomic
def replace_attachment(
    *, attachment: CentreAttachment, following: CentreAttachment, user: User | None = None
) -> None:
    """End an attachment to a 3C on the first day of the one that follows it, which is not saved yet.

    Raises:
        BusinessRuleError: The new centre is not a 3C, or the new facility already has one.
    """
    end_period(row=attachment, on=following.start_on, user=user)
    try:
        following.full_clean()
    except ValidationError as error:
        raise BusinessRuleError(" ".join(error.messages)) from None
    following.save()
    audit.record(following, "wagtail.create", user=user)
