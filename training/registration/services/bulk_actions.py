"""Bulk actions on the registrations of a session, with a report of the failures."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db.models import TextChoices
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError, apply_to_each
from cms.core.french import format_count
from cms.mail.services import queue_email
from training.registration.models import Registration
from training.registration.services import cancelling, registering
from training.registration.services.notifications import get_registration_email_context

if TYPE_CHECKING:
    from association.people.models import Person, User
    from cms.mail.models import Message


class BulkAction(TextChoices):
    APPROVE = "approve", "Valider"
    PLACE = "place", "Attribuer une place"
    REFUSE = "refuse", "Refuser"
    CANCEL = "cancel", "Annuler l’inscription"
    WRITE = "write", "Envoyer un e-mail"


@dataclass
class BulkResult:
    number: int
    #: The (person, error message) pairs of the registrations that failed.
    refused: list[tuple[Person | None, str]]

    def __str__(self) -> str:
        """Summarize the result: « 3 personnes. Pas possible pour Anne Martin : … »."""
        message = f"{format_count(self.number, 'personne')}."
        for person, reason in self.refused:
            message += f" Action impossible pour {person} : {reason[:1].lower()}{reason[1:]}"
        return message


def apply_to_all(
    *,
    registrations: Iterable[Registration],
    action: str,
    subject: str = "",
    text: str = "",
    user: User | None = None,
) -> BulkResult:
    """Apply a BulkAction to each registration in order, carrying on after a failure.

    `subject` and `text` are used only by WRITE, which sends a separate e-mail to each person.
    """
    done, failures = apply_to_each(
        registrations,
        lambda registration: _apply_action(registration, action, subject.strip(), text.strip(), user),
    )
    return BulkResult(len(done), [(registration.person, reason) for registration, reason in failures])


def _apply_action(
    registration: Registration, action: str, subject: str, text: str, user: User | None
) -> Registration | Message | None:
    if action == BulkAction.WRITE:
        return _send_email(registration, subject, text, user)
    if action == BulkAction.CANCEL:
        reason = Registration.CancellationReason.STAFF
        return cancelling.cancel(registration=registration, reason=reason, by_staff=True, user=user)
    return getattr(registering, action)(registration=registration, user=user)


def _send_email(registration: Registration, subject: str, text: str, user: User | None) -> Message | None:
    email = registration.participant.preferred_email
    if email is None:
        raise BusinessRuleError("Aucune adresse e-mail n’est connue.")
    audit.record(registration, "registration.write", user=user)
    return queue_email(
        kind="registration.letter",
        to=email,
        template="registration/staff_message",
        context=get_registration_email_context(registration) | {"letter_subject": subject, "text": text},
        recipient=registration.person,
        key=(
            f"registration.letter:{registration.pk}:"
            f"{timezone.now():%Y%m%d%H%M}:{_hash_content(subject, text)}"
        ),
        reply_to=registration.session.course.contact_email,
    )


def _hash_content(subject: str, text: str) -> str:
    """Return a short hash that distinguishes two e-mails sent within the same minute."""
    return hashlib.sha256(f"{subject}\n{text}".encode()).hexdigest()[:12]
