"""The lease protocol that every mail queue follows, so that a crash never loses or doubles an e-mail.

Each step is committed by itself:

    claim         queued → claimed     After a crash, the e-mail was certainly not sent and is queued again.
    mark_sending  claimed → sending    This is committed before the content leaves.
    accept        sending → accepted   If a crash comes first, the e-mail is uncertain: a person settles it.

Leases use the clock of the database, because the clocks of the hosts may disagree.
"""

from __future__ import annotations

import random
from abc import ABC, abstractmethod
from collections.abc import Collection, Sequence
from datetime import timedelta
from typing import NamedTuple, cast

from django.conf import settings
from django.db import transaction
from django.db.models import F, Field, QuerySet
from django.db.models.functions import Now
from django.utils import timezone

from cms.mail import journal, transports
from cms.mail.bounce_reports import BounceKind, classify_failure
from cms.mail.models import QueuedEmail, State
from cms.mail.rules import get_hold_delay, get_retry_delay, is_permanent_failure

#: The queues by name. Each app registers its own in tasks.py.
QUEUES_BY_NAME: dict[str, MailQueue] = {}

#: The (primary key, SMTP code, reply) of e-mails that the server has accepted.
Accepted = Sequence[tuple[int, int, str]]


class Envelope(NamedTuple):
    """The addresses of MAIL FROM and RCPT TO, in ASCII.

    A server that refuses the site's own sender would accept no e-mail, so the whole queue waits.
    """

    sender: str
    recipient: str
    is_site_sender: bool = True


def get_sending_lease() -> int:
    """Return the seconds an e-mail may stay in "sending": a slow server must not look like a dead sender."""
    return settings.OUTBOX_REPLY_TIMEOUT + 60


class MailQueue[Row: QueuedEmail](ABC):
    """A table of e-mails to send, with one row for each recipient.

    In every method, `owner` is the identifier of the sender that holds the rows.
    """

    #: The name identifies the queue in return addresses and in the notifications of a relay.
    name: str
    model: type[Row]
    #: How many e-mails may await the last reply of the server at once, and be uncertain after a crash.
    max_unacknowledged = 1

    @abstractmethod
    def has_work(self) -> bool:
        """Return whether there may be something to send. This runs every second and must not write."""

    @abstractmethod
    def lock_next(self, limit: int) -> list[int]:
        """Lock the next rows to send and return their primary keys, in order."""

    @abstractmethod
    def get_envelope(self, row: Row) -> Envelope:
        """Return the envelope of an e-mail. Raise RecipientRefusedError if its recipient is invalid."""

    @abstractmethod
    def compose(self, row: Row, recipient: str) -> bytes:
        """Return the MIME content of an e-mail."""

    @abstractmethod
    def handle_composition_error(self, owner: str, row: Row, error_name: str, *, in_envelope: bool) -> None:
        """Keep an e-mail that the code or the settings failed to compose, and alert staff."""

    @abstractmethod
    def record_bounce(self, pk: int, kind: BounceKind, status: str = "") -> None:
        """Record a bounce or a complaint. The same one may be reported twice."""

    @abstractmethod
    def report_dead_address(self, row: Row) -> None:
        """React to a server that answers that the recipient does not exist."""

    def open_connections(self) -> list:
        """Return the SMTP connections that one sender uses side by side."""
        return [transports.make_transport()]

    def after_batch(self, rows: Sequence[Row]) -> None:  # noqa: B027 (optional)
        """Run after each batch of claimed rows has been sent."""

    def run_housekeeping(self) -> None:  # noqa: B027 (optional)
        """Run when the queue is drained, and every minute until then."""

    @property
    def no_lease(self) -> dict:
        """The field values of a row that no sender holds."""
        owner_field = cast(Field, self.model._meta.get_field("lease_owner"))
        return {"lease_owner": owner_field.get_default(), "lease_until": None}

    @transaction.atomic
    def claim(self, owner: str, limit: int) -> list[Row]:
        """Lease up to `limit` rows that are due, and return them in the order to send them."""
        keys = self.lock_next(limit)
        until = Now() + timedelta(seconds=settings.OUTBOX_CLAIM_LEASE)
        rows = self.model._default_manager.filter(pk__in=keys)
        rows.update(state=State.CLAIMED, lease_owner=owner, lease_until=until)
        return sorted(rows, key=lambda row: keys.index(row.pk))

    @transaction.atomic
    def mark_sending(self, owner: str, keys: Collection[int], accepted: Accepted = ()) -> set[int]:
        """Commit these e-mails as "sending", together with the acceptance of the previous ones.

        Returns:
            The keys of those that may be sent: not those that were cancelled or given to another sender.
        """
        self.accept(owner, accepted)
        allowed = {row.pk for row in self._lock(owner, keys, State.CLAIMED)}
        until = Now() + timedelta(seconds=get_sending_lease())
        rows = self.model._default_manager.filter(pk__in=allowed)
        rows.update(state=State.SENDING, attempts=F("attempts") + 1, lease_until=until)
        return allowed

    @transaction.atomic
    def accept(self, owner: str, accepted: Accepted) -> None:
        """Record that the server accepted these e-mails, even if their lease has expired meanwhile."""
        for key, code, reply in accepted:
            for row in self._lock(owner, [key], State.SENDING, State.UNCERTAIN):
                self.record(row, State.ACCEPTED, code, reply)

    @transaction.atomic
    def fail(self, owner: str, key: int, code: int | None, reply: str) -> None:
        """Reject an e-mail if its recipient is refused or after too many attempts, or else schedule a retry.

        Args:
            code: The SMTP code, or None if the connection broke before the e-mail could leave. A permanent
                code must provably be about the recipient: other refusals go to hold() or reject().
        """
        for row in self._lock_failed(owner, key):
            if row.was_held:  # The attempts made while the site was refused do not count against it.
                row.attempts = 1
            wait = None if is_permanent_failure(code) else get_retry_delay(row.attempts, random.random())  # noqa: S311
            row.not_before = Now() + wait if wait else None
            self.record(row, State.QUEUED if wait else State.REJECTED, code, reply)
            if is_permanent_failure(code) and classify_failure(reply) == BounceKind.HARD_BOUNCE:
                self.report_dead_address(row)

    @transaction.atomic
    def hold(self, owner: str, key: int, code: int, reply: str) -> None:
        """Keep a refused e-mail in the queue, however many attempts it has had, and let the others pass."""
        for row in self._lock_failed(owner, key):
            row.not_before = Now() + get_hold_delay(row.attempts, random.random())  # noqa: S311
            self.record(row, State.QUEUED, code, reply)

    @transaction.atomic
    def reject(self, owner: str, key: int, code: int, reply: str) -> None:
        """Reject an e-mail that the server refuses while it accepts others. It can be sent again."""
        for row in self._lock_failed(owner, key):
            row.not_before = None
            self.record(row, State.REJECTED, code, reply)

    @transaction.atomic
    def mark_uncertain(self, owner: str, key: int, reason: str) -> None:
        """Record that the connection broke after the content was sent, so the e-mail may have arrived."""
        for row in self._lock(owner, [key], State.SENDING):
            self.record(row, State.UNCERTAIN, None, reason)

    def record(self, row: Row, state: str, code: int | None, reply: str) -> None:
        """Save the outcome of an attempt on a locked row, and end its lease."""
        row.state = state
        row.smtp_code = code
        row.reply = reply[:300]
        row.settled_at = None if state == State.QUEUED else timezone.now()
        row.lease_until = None
        # An uncertain row keeps its owner, who may only be slow and still get the reply of the server.
        if state != State.UNCERTAIN:
            row.lease_owner = self.no_lease["lease_owner"]
        row.save()

    def release(self, owner: str) -> None:
        """Requeue the rows that a sender has claimed and not started."""
        claimed = self.model._default_manager.filter(lease_owner=owner, state=State.CLAIMED)
        claimed.update(state=State.QUEUED, **self.no_lease)

    @transaction.atomic
    def recover(self, owner: str, progress: journal.JournalEntries) -> None:
        """Settle the rows that a stopped sender holds, according to its journal."""
        self.release(owner)
        sending = self.model._default_manager.filter(lease_owner=owner, state=State.SENDING)
        for row in sending.select_for_update(of=("self",)):
            if row.pk in progress.accepted:
                self.record(row, State.ACCEPTED, None, "")
            elif row.pk in progress.final_dot_sent:
                self._record_crash(row)
            else:  # Without its final dot, an e-mail was not sent.
                self.record(row, State.QUEUED, None, "L’envoi a été interrompu avant la fin de l’e-mail.")

    def recover_abandoned(self) -> None:
        """Recover the rows of dead senders: at once on this machine, elsewhere when their lease expires."""
        for owner, path in journal.list_journals(self.name).items():
            with journal.read_abandoned(path) as progress:
                if progress is not None:
                    self.recover(owner, progress)
        expired = self.model._default_manager.filter(
            state__in=(State.CLAIMED, State.SENDING), lease_until__lt=Now()
        )
        if not expired.exists():
            return
        with transaction.atomic():
            expired.filter(state=State.CLAIMED).update(state=State.QUEUED, **self.no_lease)
            for row in expired.filter(state=State.SENDING).select_for_update(of=("self",), skip_locked=True):
                self._record_crash(row)

    def _record_crash(self, row: Row) -> None:
        self.record(row, State.UNCERTAIN, None, "L’envoi a été interrompu avant la réponse du serveur.")

    def _lock_failed(self, owner: str, key: int) -> list[Row]:
        """Lock the row of a failed attempt, if the sender still holds it, and count that attempt."""
        rows = list(self._lock(owner, [key], State.CLAIMED, State.SENDING))
        for row in rows:
            if row.state == State.CLAIMED:  # Otherwise mark_sending() has counted this attempt.
                row.attempts += 1
        return rows

    def _lock(self, owner: str, keys: Collection[int], *states: str) -> QuerySet[Row]:
        rows = self.model._default_manager.filter(pk__in=keys, lease_owner=owner, state__in=states)
        return rows.select_for_update(of=("self",))
