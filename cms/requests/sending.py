"""The e-mails of requests: the one that asks, the reminder that lists all that is owed, a new deadline."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import batched
from typing import Any

from django.db import transaction
from django.db.models import QuerySet, Value
from django.tasks import task
from django.utils import timezone

from cms.core.dated import today
from cms.mail.services import queue_email
from cms.ops.jobs.recovery import resumable
from cms.requests import rules
from cms.requests.kinds import Recipient, RequestKind, find_kind, get_kinds
from cms.requests.models import Request

#: The number of requests sent in one transaction. A web request that asks for more leaves them to the worker.
BATCH_SIZE = 25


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
    codes = {code for (code,) in first.union(*others)}
    return [kind for kind in rows_by_kind if kind.code in codes]


def _sort(answers: Iterable[OwedAnswer]) -> list[OwedAnswer]:
    return sorted(answers, key=lambda answer: (answer.deadline or date.max, answer.key))


def send_due_emails() -> None:
    """Send the requests that have not left yet, and the reminders that are due. It can run twice."""
    for kind in get_kinds():
        _send_requests(kind, _get_unsent(kind))
    _send_reminders()


@resumable
@task(backend="background")
def send_due_emails_later() -> None:
    send_due_emails()


def send_soon(kind: RequestKind, campaign: Any) -> None:
    """Send the requests of a campaign that have not left: at once if they are few, else by the worker."""
    keys = _get_unsent(kind, campaign)[: BATCH_SIZE + 1]
    if len(keys) > BATCH_SIZE:
        send_due_emails_later.enqueue()
    else:
        _send_requests(kind, keys)


def _get_unsent(kind: RequestKind, campaign: Any = None) -> QuerySet:
    unsent = kind.get_rows(campaign).filter(kind.get_awaited_filter(), sent_at=None)
    return unsent.filter(next_email_on__lte=today()).order_by("pk").values_list("pk", flat=True)


def _send_requests(kind: RequestKind, keys: Iterable[int]) -> None:
    """E-mail each request once. One that has no recipient waits until it has one."""
    for batch in batched(keys, BATCH_SIZE, strict=False):
        with transaction.atomic():
            unsent = kind.get_rows().filter(pk__in=batch, sent_at=None).order_by("pk")
            locked_keys = list(unsent.select_for_update(of=("self",)).values_list("pk", flat=True))
            requests = list(kind.get_awaited().filter(pk__in=locked_keys).order_by("pk"))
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


def _send_reminders() -> None:
    """Send one e-mail to each mailbox that is due a reminder. It lists all the answers that it owes."""
    sent = {kind: kind.get_awaited().exclude(sent_at=None) for kind in get_kinds()}
    due_days = (today() - rules.MAX_DELAY, today())
    if not any(requests.filter(next_email_on__range=due_days).exists() for requests in sent.values()):
        return
    answers_by_address = defaultdict(list)
    for kind, requests in sent.items():
        for answer in list_owed_answers(kind, requests):
            answers_by_address[answer.recipient.address.lower()].append(answer)
    reminded: dict[RequestKind, set[Request]] = defaultdict(set)
    skipped: set[Request] = set()
    for answers in answers_by_address.values():
        if any(answer.is_reminder_due for answer in answers):
            _email_answers(answers, "reminder", str(today()))
            for answer in answers:
                reminded[answer.kind].add(answer.request)
        else:
            skipped.update(answer.request for answer in answers)
    for kind, listed in reminded.items():
        # A request keeps its own reminder if another of its recipients got nothing.
        mark_sent(kind, listed - skipped)


@resumable
@task(backend="background")
def announce_deadline(kind_code: str, campaign_id: int, occasion: str) -> None:
    """Tell those who were asked and have not answered that the deadline has moved."""
    kind = find_kind(kind_code)
    campaign = kind.campaign_model._default_manager.filter(pk=campaign_id).first() if kind else None
    if kind and campaign:
        for answer in list_owed_answers(kind, kind.get_awaited(campaign).exclude(sent_at=None)):
            _email_answers([answer], "deadline", occasion)


def _email_answers(answers: Sequence[OwedAnswer], name: str, occasion: str) -> None:
    answers = _sort({answer.key: answer for answer in answers}.values())
    recipient = answers[0].recipient
    is_for_one = all(answer.recipient.name == recipient.name for answer in answers)
    keys = ",".join(answer.key for answer in answers)
    queue_email(
        kind="requests.reminder",
        to=recipient.address,
        template=f"cms/requests/emails/{name}.html",
        context={"answers": answers, "name": recipient.name if is_for_one else ""},
        recipient=recipient.record,
        key=f"requests.{name}:{occasion}:{recipient.address.lower()}:{keys}",
    )
