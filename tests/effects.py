"""What a service does besides writing its own rows: its entries in the audit log, and its e-mails."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from django.db.models import Max, Model, QuerySet
from django.test import TestCase

from cms.core.models import AuditEntry
from cms.mail.models import Message


@dataclass
class Effects:
    """The rows that a block of code added, oldest first."""

    entries: list[AuditEntry] = field(default_factory=list)
    messages: list[Message] = field(default_factory=list)

    @property
    def actions(self) -> list[str]:
        return [entry.action for entry in self.entries]

    @property
    def emails(self) -> list[tuple[str, str]]:
        """The kind and the address of each e-mail, sorted. Comparing it all also shows who got none."""
        return sorted((message.kind, message.address) for message in self.messages)


def filter_future_rows(model: type[Model]) -> QuerySet:
    last_pk = model.objects.aggregate(last=Max("pk", default=0))["last"]
    return model.objects.filter(pk__gt=last_pk).order_by("pk")


@contextmanager
def record_effects() -> Iterator[Effects]:
    """Yield the effects of the block, filled in once it has ended and its on_commit callbacks have run."""
    effects = Effects()
    entries = filter_future_rows(AuditEntry)
    messages = filter_future_rows(Message)
    with TestCase.captureOnCommitCallbacks(execute=True):
        yield effects
    effects.entries = list(entries)
    effects.messages = list(messages)
