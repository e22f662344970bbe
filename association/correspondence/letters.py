"""The services that file and delete a letter received. Its text never enters the audit log."""

from datetime import date
from hashlib import sha256

from django.db import transaction
from django.utils.html import linebreaks

from association.correspondence.models import Correspondence
from association.correspondence.rules import clean_body
from association.correspondence.services import get_author_name, store_files
from association.organisations.models import Organisation
from association.people.models import Person, User
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.mail.models import get_reference
from cms.mail.services import AttachmentFile


def get_letter_permission(record: Person | Organisation) -> str:
    """Return the permission that files, reads and deletes the letters of a record: that of changing it."""
    return f"{record._meta.app_label}.change_{record._meta.model_name}"


def check_accepts_letters(record: Person | Organisation) -> None:
    """Raise BusinessRuleError if the record is that of an erased person."""
    if isinstance(record, Person) and record.is_erased:
        raise BusinessRuleError("Cette fiche est effacée : aucun courrier ne peut y être classé.")


@transaction.atomic
def file_letter(
    *,
    record: Person | Organisation,
    file: AttachmentFile,
    dated_on: date,
    subject: str = "",
    note: str = "",
    user: User,
) -> Correspondence:
    """File a letter on a record. A repeated submission returns the first letter.

    Args:
        subject: By default, the name of the file.
        note: Plain text.
    """
    record = type(record).objects.select_for_update(of=("self",)).get(pk=record.pk)
    check_accepts_letters(record)
    digest = sha256(repr([get_reference(record), dated_on, subject, note]).encode())
    digest.update(file.content)
    letter, created = Correspondence.objects.get_or_create(
        key=digest.hexdigest(),
        defaults={
            "kind": Correspondence.Kind.RECEIVED,
            "dated_on": dated_on,
            "subject": subject or file.name,
            "body": clean_body(linebreaks(note, autoescape=True)),
            "author": user,
            "author_name": get_author_name(user),
            "read_permission": get_letter_permission(record),
        },
    )
    if created:
        if isinstance(record, Person):
            letter.people.add(record)
        else:
            letter.organisations.add(record)
        store_files(correspondence=letter, files=[file])
        audit.record(record, "correspondence.file_letter", user=user)
    return letter


@transaction.atomic
def delete_letter(*, record: Person | Organisation, letter: Correspondence, user: User) -> None:
    """Delete a letter of a record, with its file."""
    deleted_count, _ = Correspondence.objects.filter(pk=letter.pk).delete()
    if deleted_count:
        audit.record(record, "correspondence.delete_letter", user=user)
