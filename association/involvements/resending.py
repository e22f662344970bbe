"""The outcome that sends a person again the e-mail of a row: to their new address, or whenever staff ask."""

from __future__ import annotations

from contextlib import suppress
from datetime import date
from typing import TYPE_CHECKING, Any

from django.db import transaction
from django.db.models import Model, QuerySet

from association.involvements.events import Change, EventKind, Outcome, Undoing
from association.involvements.outcomes import Keep
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.mail.models import Message
from cms.mail.repeats import sending_again

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from association.involvements.registry import Involvement

#: The query parameter of « Renvoyer », whose value is that of get_row_key().
ROW_PARAMETER = "element"
NOTHING_TO_SEND = "Il n’y a plus rien à lui renvoyer pour cet élément."


def has_missed_emails(change: Change) -> bool:
    """Return whether a change of address, before it is applied, leaves the person without their links."""
    person = change.record
    former = change.details.get("former")
    current = person.preferred_contact
    if current is None or current.is_unverified_third_party or current.address == former:
        return True
    return bool(former) and Message.objects.sent_to(person).filter(address=former).exists()


class Resend[Row: Model](Outcome[Row]):
    """A subclass says in `send()` what is sent. Its row in « En cours » then offers « Renvoyer ».

    Attributes:
        subject: What is sent, in French, such as « sa convocation ».
        send_permissions: « Renvoyer » needs one of these. After a change of address, nobody needs any.
    """

    code = "resend"
    label = "Renvoi par e-mail"
    stage = 90
    subject: str
    send_permissions: tuple[str, ...] = ()

    def is_awaited(self, row: Row) -> bool:
        """Return whether the row still calls for its e-mail. It makes no query, since lists call it."""
        return True

    def is_due(self, row: Row, person: Any) -> bool:
        """Return whether the conditions that need a query hold too."""
        return True

    def get_last_day(self, row: Row) -> date | None:
        """Return the last day on which the e-mail is of use. A change planned for later sends nothing."""
        return None

    def send(self, row: Row, person: Any, user: Any) -> None:
        """Queue the e-mail through the app's service. It is neither deduplicated nor copied to anybody."""
        raise NotImplementedError

    def check(self, row: Row, person: Any) -> None:
        if not (self.is_awaited(row) and self.is_due(row, person)):
            raise BusinessRuleError(NOTHING_TO_SEND)

    def is_allowed(self, user: User) -> bool:
        return any(user.has_perm(permission) for permission in self.send_permissions)

    def get_label(self, row: Row, change: Change) -> str:
        return f"Lui renvoyer {self.subject}"

    def is_possible(self, row: Row, change: Change) -> bool:
        last_day = self.get_last_day(row)
        if last_day and change.on > max(last_day, today()):
            return False
        return not get_refusal(self.check, row, change.record) and has_missed_emails(change)

    def get_told(self, row: Row, change: Change) -> list[Any]:
        return [change.record]

    def get_watched_rows(self, row: Row, change: Change) -> list[QuerySet]:
        return []

    def apply(self, row: Row, change: Change, user: User | None) -> None:
        # Another outcome may have ended the row, and nothing here may hold back the change of address.
        with suppress(BusinessRuleError):
            _send(self, row, change.record, user)

    def undo(self, undoing: Undoing) -> None:
        """Restore what can be. A row that was answered since stays as it is, and calls for no correction."""
        with suppress(BusinessRuleError):
            undoing.restore_rows()


class SkipResend(Keep):
    code = "resend_skip"
    label = "Ne rien renvoyer"

    def __init__(self, resend: Resend) -> None:
        self.resend = resend

    def is_possible(self, row: Any, change: Change) -> bool:
        return self.resend.is_possible(row, change)


def on_new_address(resend: Resend) -> dict[EventKind, list[Outcome]]:
    """Return the entry of `Involvement.outcomes` for a change of address."""
    return {EventKind.EMAIL: [resend, SkipResend(resend)]}


def find_resend(involvement: Involvement) -> Resend | None:
    outcomes = involvement.outcomes.get(EventKind.EMAIL, ())
    return next((outcome for outcome in outcomes if isinstance(outcome, Resend)), None)


def get_row_key(involvement: Involvement, row: Model) -> str:
    return f"{involvement.code}-{row.pk}"


@transaction.atomic
def send_again(*, resend: Resend, row: Model, person: Any, user: User) -> None:
    """Send a person the e-mail of a row again, at the request of staff.

    Raises:
        BusinessRuleError: The person has no address, or the row calls for no e-mail.
    """
    _send(resend, row, person, user)
    audit.record(person, "people.resend", user=user)


@transaction.atomic
def _send(resend: Resend, row: Model, person: Any, user: User | None) -> None:
    person.check_not_departed()
    if not person.preferred_email:
        raise BusinessRuleError(f"{person} n’a pas d’adresse e-mail : ajoutez-en une sur sa fiche.")
    resend.check(row, person)
    with sending_again():
        resend.send(row, person, user)
