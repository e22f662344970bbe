"""The e-mails of requests: the one that asks, the reminder that lists all that is owed, a new deadline."""

from __future__ import annotations

import logging
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from itertools import batched
from typing import Any

from django.db import InterfaceError, OperationalError, transaction
from django.db.models import CharField, QuerySet, Value
from django.db.models.functions import Cast, Concat
from django.tasks import task
from django.utils import timezone

from cms.core.dated import today
from cms.core.locks import lock_creation
from cms.mail.models import Message, State, get_reference
from cms.mail.services import cancel_waiting, queue_email
from cms.ops.jobs.recovery import resumable
from cms.requests import rules
from cms.requests.kinds import Recipient, RequestKind, find_kind, get_kinds
from cms.requests.models import Request

logger = logging.getLogger(__name__)

#: The number of requests sent in one transaction. A web request that asks for more leaves them to the worker.
BATCH_SIZE = 25
#: The number of requests that the worker loads at once.
CHUNK_SIZE = 500


@dataclass(frozen=True)
class OwedAnswer:
    """A request, as one of its recipients sees it."""

    kind: RequestKind
    request: Request
    recipient: Recipient

    @property
    def title(self) -> str:
        return self.kind.get_title(self.request)

    @property
    def deadline(self) -> date | None:
        return self.request.request_deadline

    @property
    def path(self) -> str:
        return self.kind.get_link(self.request, self.recipient).path

    @property
    def key(self) -> str:
        return f"{self.kind.code}-{self.request.pk}"

    @property
    def mailbox(self) -> str:
        return self.recipient.address.lower()

    @property
    def is_reminder_due(self) -> bool:
        day = self.request.next_email_on
        return day is not None and day <= today() <= day + rules.MAX_DELAY


def list_owed_answers(
    kind: RequestKind, requests: Iterable[Request], *, with_respondents: bool = False
) -> list[OwedAnswer]:
    requests = list(requests)
    find = kind.get_respondents if with_respondents else kind.get_recipients
    recipients = find(requests) if requests else {}
    return [
        OwedAnswer(kind, request, recipient)
        for request in requests
        for recipient in recipients.get(request.pk, ())
    ]


def get_owed_answers(reader: Any) -> list[OwedAnswer]:
    """Return what a person or a lower-case address was asked and has yet to answer, most urgent first."""
    candidates = {}
    for kind in get_kinds():
        asked = kind.get_rows().filter(answered_at=None, withdrawn_on=None)
        candidates[kind] = kind.filter_by_reader(asked.exclude(sent_at=None, next_email_on=None), reader)
    answers = []
    for kind in _find_kinds_with_rows(candidates):
        awaited = kind.prepare(candidates[kind]).filter(kind.get_awaited_filter())
        answers += list_owed_answers(kind, awaited, with_respondents=True)
    return _sort([answer for answer in answers if answer.recipient.reader == reader])


def _find_kinds_with_rows(rows_by_kind: Mapping[RequestKind, QuerySet]) -> list[RequestKind]:
    """Return, in one query, the kinds that have an open request among these rows."""
    first, *others = (
        rows.filter(kind.get_open_filter()).order_by().values_list(Value(kind.code))
        for kind, rows in rows_by_kind.items()
    )
    codes = {code for (code,) in first.union(*others).order_by()}
    return [kind for kind in rows_by_kind if kind.code in codes]


def _sort(answers: Iterable[OwedAnswer]) -> list[OwedAnswer]:
    return sorted(answers, key=lambda answer: (answer.deadline or date.max, answer.key))


class _Run:
    """One run of the worker, in which a request or a kind that fails holds back no other."""

    def __init__(self) -> None:
        self.failures: list[Exception] = []

    def attempt(self, step: Callable[[], object]) -> bool:
        try:
            step()
        except OperationalError, InterfaceError:
            raise  # The database is down, and the task will be resumed.
        except Exception as failure:
            logger.exception("Les e-mails d’une demande n’ont pas pu être préparés")
            self.failures.append(failure)
            return False
        return True

    def send_batches[Item](self, send: Callable[[Sequence[Item]], None], items: Iterable[Item]) -> None:
        """Call an atomic function on each batch of items, then on each item of a batch that failed."""
        for batch in batched(items, BATCH_SIZE, strict=False):
            if not self.attempt(partial(send, batch)) and len(batch) > 1:
                for item in batch:
                    self.attempt(partial(send, [item]))

    def finish(self) -> None:
        """Raise the first failure, so that the site's health shows it and the job is tried again."""
        if self.failures:
            raise self.failures[0]


def send_due_emails() -> None:
    """Send the requests that have not left yet, and the reminders that are due. It can run twice."""
    run = _Run()
    reminders = _Reminders()
    for kind in get_kinds():
        run.attempt(partial(run.send_batches, partial(_send_requests, kind), _get_unsent(kind)))
        run.attempt(partial(reminders.find_due, kind))
    if reminders.due_mailboxes:
        for kind in get_kinds():
            run.attempt(partial(reminders.find_owed, kind))
        run.send_batches(reminders.send, sorted(reminders.due_mailboxes))
    run.finish()


@resumable
@task(backend="background")
def send_due_emails_later() -> None:
    send_due_emails()


def send_soon(kind: RequestKind, campaign: Any) -> None:
    """Send the requests of a campaign that have not left: at once if they are few, else by the worker."""
    keys = list(_get_unsent(kind, campaign)[: BATCH_SIZE + 1])
    if len(keys) > BATCH_SIZE:
        send_due_emails_later.enqueue()
    elif keys:
        _send_requests(kind, keys)


def _get_unsent(kind: RequestKind, campaign: Any = None) -> QuerySet:
    unsent = kind.get_rows(campaign).filter(kind.get_awaited_filter(), sent_at=None)
    return unsent.filter(next_email_on__lte=today()).order_by("pk").values_list("pk", flat=True)


def _get_sent(kind: RequestKind, campaign: Any = None) -> QuerySet:
    return kind.get_awaited(campaign).exclude(sent_at=None)


def _lock_awaited(kind: RequestKind, rows: QuerySet) -> list[Request]:
    """Lock rows and return those still awaited. One that is being changed is left for the next run.

    The worker does not hold their campaigns, so waiting here could deadlock with a service.
    """
    locked = rows.select_for_update(of=("self",), no_key=True, skip_locked=True)
    return list(kind.get_awaited().filter(pk__in=list(locked.values_list("pk", flat=True))).order_by("pk"))


@transaction.atomic
def _send_requests(kind: RequestKind, keys: Sequence[int]) -> None:
    """E-mail each request once. One that has no recipient waits until it has one."""
    requests = _lock_awaited(kind, kind.get_rows().filter(pk__in=keys, sent_at=None))
    recipients = kind.get_recipients(requests)
    reachable = [request for request in requests if recipients.get(request.pk)]
    for request in reachable:
        for recipient in kind.get_first_recipients(recipients[request.pk]):
            kind.send_email(request, recipient)
    mark_sent(kind, reachable)


def mark_sent(kind: RequestKind, requests: Iterable[Request]) -> None:
    """Record that these requests, loaded with their status, were e-mailed, and plan their next reminder."""
    keys_by_deadline = defaultdict(list)
    for request in requests:
        keys_by_deadline[request.request_deadline].append(request.pk)
    for deadline, keys in keys_by_deadline.items():
        next_day = rules.get_next_reminder(kind.schedule, deadline, today())
        kind.get_rows().filter(pk__in=keys).update(sent_at=timezone.now(), next_email_on=next_day)


def _iterate_answers(kind: RequestKind, requests: QuerySet) -> Iterator[OwedAnswer]:
    for keys in batched(requests.values_list("pk", flat=True), CHUNK_SIZE, strict=False):
        yield from list_owed_answers(kind, requests.filter(pk__in=keys))


class _Reminders:
    """One e-mail to each mailbox that is due a reminder. It lists all the answers that it owes.

    Writing to thousands takes minutes, so each batch reads its requests again, under their lock.
    """

    def __init__(self) -> None:
        self.due_mailboxes: set[str] = set()
        self.served_mailboxes: set[str] = set()
        self.keys: dict[RequestKind, dict[str, list[int]]] = defaultdict(lambda: defaultdict(list))

    def find_due(self, kind: RequestKind) -> None:
        due = _get_sent(kind).filter(next_email_on__range=(today() - rules.MAX_DELAY, today()))
        self.due_mailboxes.update(answer.mailbox for answer in _iterate_answers(kind, due))

    def find_owed(self, kind: RequestKind) -> None:
        for answer in _iterate_answers(kind, _get_sent(kind)):
            self.keys[kind][answer.mailbox].append(answer.request.pk)

    def send(self, mailboxes: Sequence[str]) -> None:
        with transaction.atomic():
            lock_creation(Message)  # Two workers would each lock, and list, a part of what a mailbox owes.
            answers = self._lock_answers(mailboxes)
            served = set()
            for mailbox in mailboxes:
                owed = [answer for answer in answers if answer.mailbox == mailbox]
                if any(answer.is_reminder_due for answer in owed):
                    _email_answers(owed, "reminder", str(today()))
                    served.add(mailbox)
            # A request keeps its own reminder until each of its recipients has had one.
            pending = {
                answer.request
                for answer in answers
                if answer.mailbox not in served and answer.mailbox not in self.served_mailboxes
            }
            for kind in self.keys:
                mark_sent(kind, {answer.request for answer in answers if answer.kind is kind} - pending)
        self.served_mailboxes |= served

    def _lock_answers(self, mailboxes: Sequence[str]) -> list[OwedAnswer]:
        answers = []
        for kind, keys_by_mailbox in self.keys.items():
            if keys := [key for mailbox in mailboxes for key in keys_by_mailbox.get(mailbox, ())]:
                rows = kind.get_rows().filter(pk__in=keys).exclude(sent_at=None)
                answers += list_owed_answers(kind, _lock_awaited(kind, rows))
        return answers


@resumable
@task(backend="background")
def announce_deadline(kind_code: str, campaign_id: int, due_on: str, occasion: str) -> None:
    """Tell those who were asked and have not answered that the deadline has moved, unless it moved again."""
    kind = find_kind(kind_code)
    campaign = kind.campaign_model._default_manager.filter(pk=campaign_id).first() if kind else None
    if kind is None or campaign is None:
        return
    concerned = _get_sent(kind, campaign).filter(request_deadline=due_on)

    @transaction.atomic
    def send(keys: Sequence[int]) -> None:
        for answer in list_owed_answers(kind, concerned.filter(pk__in=keys)):
            _email_answers([answer], "deadline", occasion)

    run = _Run()
    run.send_batches(send, concerned.values_list("pk", flat=True))
    run.finish()


def _email_answers(answers: Sequence[OwedAnswer], name: str, occasion: str) -> None:
    answers = _sort({answer.key: answer for answer in answers}.values())
    recipient = answers[0].recipient
    is_for_one = all(answer.recipient.name == recipient.name for answer in answers)
    keys = ",".join(answer.key for answer in answers)
    message = queue_email(
        kind="requests.reminder",
        to=recipient.address,
        template=f"cms/requests/emails/{name}.html",
        context={"answers": answers, "name": recipient.name if is_for_one else ""},
        recipient=recipient.record,
        related_record=answers[0].request if len(answers) == 1 else None,
        key=f"requests.{name}:{occasion}:{answers[0].mailbox}:{keys}",
    )
    for answer in answers:
        answer.kind.send_reminder_copies(answer.request, answer.recipient, message)


def cancel_emails(request: Request) -> None:
    """Cancel the e-mails about this request alone that the outbox still holds."""
    cancel_waiting(Message.objects.filter(related_record=get_reference(request)))


def cancel_campaign_emails(kind: RequestKind, campaign: Any) -> None:
    """Do the same for a campaign. Those who were never told are asked if it is reopened."""
    prefix = Value(f"{kind.model._meta.label_lower}:")
    rows = kind.get_rows(campaign).annotate(reference=Concat(prefix, Cast("pk", CharField())))
    messages = Message.objects.filter(related_record__in=rows.values("reference"))
    unsent = messages.filter(kind=kind.mail_kind, state__in=(State.QUEUED, State.CLAIMED))
    rows.filter(reference__in=unsent.values("related_record")).update(sent_at=None, next_email_on=today())
    cancel_waiting(messages)
