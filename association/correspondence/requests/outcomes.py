"""What an event of life does to any request."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django.db.models import QuerySet

from association.involvements.events import Change, EventKind, Outcome
from association.involvements.resending import Resend
from association.people.models import Person
from association.people.recipients import Recipient
from cms.requests import sending, services
from cms.requests.kinds import RequestKind, get_kind
from cms.requests.models import Request

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


class WithdrawRequest(Outcome[Any]):
    code = "end"
    label = "N’est plus demandée"
    unwatched = ("sent_at", "next_email_on")

    def is_possible(self, row: Any, change: Change) -> bool:
        is_of_a_site = change.kind == EventKind.ABSORPTION and row.organisation != change.record
        return not (row.answered_at or row.withdrawn_on or is_of_a_site)

    def apply(self, row: Request, change: Change, user: User | None) -> None:
        services.withdraw(request=row, user=user)


class ResendRequest(Resend[Request]):
    subject = "la demande"
    unwatched = WithdrawRequest.unwatched

    def __init__(self, kind: RequestKind) -> None:
        self.send_permissions = kind.get_permissions(to_change=True)

    def is_awaited(self, row: Request) -> bool:
        return row.sent_at is not None and not (row.answered_at or row.withdrawn_on)

    def is_due(self, row: Request, person: Person) -> bool:
        kind = get_kind(type(row))
        return kind.get_awaited().contains(row) and person in kind.get_readers(row)

    def get_watched_rows(self, row: Request, change: Change) -> list[QuerySet]:
        return [type(row)._base_manager.filter(pk=row.pk)]

    def send(self, row: Request, person: Person, user: Any) -> None:
        kind = get_kind(type(row))
        request = kind.get_requests().get(pk=row.pk)
        kind.send_email(request, Recipient(person.preferred_email or "", person.formal_name, person))
        sending.mark_sent(kind, [request])
