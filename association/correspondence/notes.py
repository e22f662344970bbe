"""The services that add, correct and delete a note or a letter. Their texts never enter the audit log."""

from dataclasses import dataclass
from datetime import date
from hashlib import sha256

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone
from django.utils.text import Truncator

from association.correspondence.access import get_read_permission
from association.correspondence.models import Correspondence
from association.correspondence.received_emails import NO_TEXT_NOTICE, READERS, ReceivedEmail, read_email
from association.correspondence.services import get_author_name, store_files
from association.organisations.models import Organisation
from association.people.models import Person, User
from association.records.social_security import contains_nir
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record, lock_record_or_none
from cms.imports.bounded_reading import ReaderBusyError
from cms.mail.models import Attachment, get_reference
from cms.mail.services import AttachmentFile

MAX_SUBJECT_LENGTH = 200
MAX_SENDER_LENGTH = 400
#: An older date is the zero of a mail program's clock.
FIRST_EMAIL_YEAR = 1990
NIR_NOTICE = "[Le texte n’est pas repris : il semble contenir un numéro de sécurité sociale.]"


@dataclass(frozen=True)
class Letter:
    """A file that was received, and what it says if it is an e-mail."""

    file: AttachmentFile
    email: ReceivedEmail | None = None


def check_accepts_notes(record: Person | Organisation) -> None:
    """Raise BusinessRuleError if the record is that of an erased person."""
    if isinstance(record, Person) and record.is_erased:
        raise BusinessRuleError("Cette fiche est effacée : rien ne peut y être ajouté.")


@transaction.atomic
def add_note(
    *,
    record: Person | Organisation,
    text: str = "",
    letter: Letter | None = None,
    dated_on: date | None = None,
    is_confidential: bool = False,
    user: User,
) -> Correspondence:
    """Add a note to a record, or file a letter with its note. A repeated submission returns the first row.

    Args:
        text: Plain text.
        dated_on: By default, the day on which the e-mail was sent, or else today.
        is_confidential: Keep it to its author and to those who may change the record.

    Raises:
        BusinessRuleError: The record is erased, there is nothing to add, the date is in the future, or a text
            holds a social security number.
    """
    record = lock_record(record)
    check_accepts_notes(record)
    email = letter.email if letter else None
    dated_on = dated_on or _get_default_date(email)
    _check_text(text, has_letter=letter is not None)
    _check_date(dated_on)
    digest = sha256(repr([get_reference(record), user.pk, dated_on, text, is_confidential]).encode())
    values = {
        "kind": Correspondence.Kind.NOTE,
        "dated_on": dated_on,
        "note": text,
        "author": user,
        "author_name": get_author_name(user),
        "read_permission": get_read_permission(record, is_confidential=is_confidential),
        "author_keeps_access": True,
    }
    if letter:
        digest.update(letter.file.content)
        values |= _get_letter_values(letter)
    note, created = Correspondence.objects.get_or_create(key=digest.hexdigest(), defaults=values)
    if created:
        record.correspondence.add(note)
        store_files(correspondence=note, files=[letter.file] if letter else [])
        audit.record(record, "correspondence.file_letter" if letter else "correspondence.add_note", user=user)
    return note


@transaction.atomic
def correct_note(
    *, note: Correspondence, text: str, dated_on: date, is_confidential: bool, subject: str = "", user: User
) -> None:
    """Correct a note, or what staff wrote about a letter.

    Args:
        subject: The new subject of a letter.

    Raises:
        BusinessRuleError: It is deleted, the user may not correct it, or `add_note()` would refuse it.
    """
    locked = _lock(note, user)
    record = locked.get_record() if locked else None
    if locked is None or record is None:
        raise BusinessRuleError("Cette note a été supprimée entre-temps.")
    _check_text(text, has_letter=locked.kind == Correspondence.Kind.RECEIVED)
    if dated_on != locked.dated_on:
        _check_date(dated_on)
    subject = subject or locked.subject
    before = (locked.note, locked.dated_on, locked.is_confidential, locked.subject)
    if before == (text, dated_on, is_confidential, subject):
        return
    if is_confidential and not locked.is_confidential:
        locked.author_keeps_access = True
    locked.note = text
    locked.dated_on = dated_on
    locked.subject = subject
    locked.read_permission = get_read_permission(record, is_confidential=is_confidential)
    locked.key = None  # Its first text can be added again.
    locked.save()
    audit.record(record, "correspondence.correct_note", user=user)


@transaction.atomic
def delete_note(*, note: Correspondence, user: User) -> None:
    """Delete a note, a letter with its file, or the trace of a printed one. A second call does nothing.

    Raises:
        BusinessRuleError: The user may not delete it.
    """
    locked = _lock(note, user)
    if locked is None:
        return
    if locked.is_printed:
        audit.record(locked, "correspondence.delete_printed", user=user)
    elif record := locked.get_record():
        is_note = locked.kind == Correspondence.Kind.NOTE
        action = "correspondence.delete_note" if is_note else "correspondence.delete_letter"
        audit.record(record, action, user=user)
    locked.delete()


def read_unread_emails() -> int:
    """Store the text of the filed e-mails that have none, so that a search and an erasure find them.

    Returns:
        Their number.
    """
    letters = Correspondence.objects.filter(kind=Correspondence.Kind.RECEIVED, received_text="")
    keys = {get_reference(letter): letter.pk for letter in letters.only("pk")}
    is_email = Q(*(("name__iendswith", extension) for extension in READERS), _connector=Q.OR)
    files = Attachment.objects.filter(is_email, message=None).exclude(related_record="").defer("content")
    unread = [file for file in files if file.related_record in keys]
    count = 0
    while unread:
        file = unread.pop()  # Its content is then freed with it.
        try:
            email = read_email(bytes(file.content), f".{file.name.rpartition('.')[2].lower()}")
        except ReaderBusyError:
            break
        except BusinessRuleError:
            email = ReceivedEmail(sender="", subject="", sent_at=None, text=NO_TEXT_NOTICE)
        _store_text(letters.filter(pk=keys[file.related_record]), email)
        count += 1
    return count


@transaction.atomic
def _store_text(letters: QuerySet[Correspondence], email: ReceivedEmail) -> None:
    """Keep the subject that staff typed. That of the e-mail opens its text."""
    text = f"Objet : {email.subject}\n\n{email.text}" if email.subject else email.text
    for letter in letters.select_for_update(of=("self",)):
        letter.sender = Truncator(email.sender).chars(MAX_SENDER_LENGTH)
        letter.received_text = NIR_NOTICE if contains_nir(text) else text
        letter.save(update_fields=["sender", "received_text", "search_text"])


def _lock(note: Correspondence, user: User) -> Correspondence | None:
    locked = lock_record_or_none(note, full=True)
    if locked and not locked.is_editable_by(user):
        raise BusinessRuleError("Seuls son auteur et ceux qui peuvent modifier la fiche changent une note.")
    return locked


def _check_date(dated_on: date) -> None:
    if dated_on > today():
        raise BusinessRuleError("La date ne peut pas être dans le futur.")


def _check_text(text: str, *, has_letter: bool) -> None:
    if not (text or has_letter):
        raise BusinessRuleError("La note est vide.")
    if contains_nir(text):
        raise BusinessRuleError("Cette note semble contenir un numéro de sécurité sociale : retirez-le.")


def _get_default_date(email: ReceivedEmail | None) -> date:
    sent_at = email.sent_at if email else None
    if sent_at is None or not FIRST_EMAIL_YEAR <= sent_at.year <= today().year:
        return today()
    day = timezone.localdate(sent_at) if timezone.is_aware(sent_at) else sent_at.date()
    return min(day, today())


def _get_letter_values(letter: Letter) -> dict[str, str]:
    values = {"kind": Correspondence.Kind.RECEIVED, "subject": letter.file.name}
    email = letter.email
    if email is None:
        return values
    if contains_nir(f"{email.subject}\n{email.text}"):
        raise BusinessRuleError(
            "Cet e-mail semble contenir un numéro de sécurité sociale : il n’est pas classé. Retirez le "
            "fichier, et résumez-le dans une note."
        )
    return values | {
        "subject": Truncator(email.subject or "Sans objet").chars(MAX_SUBJECT_LENGTH),
        "sender": Truncator(email.sender).chars(MAX_SENDER_LENGTH),
        "received_text": email.text,
    }
