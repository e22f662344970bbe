"""What stops when modules are switched off. Each app registers its own part in `ongoing_work.py`.

@module_effects.register("Collectes ouvertes, auxquelles on ne pourra plus répondre")
def get_open_collections():
    return Collection.objects.filter(closed_on=None)
"""

from __future__ import annotations

from collections.abc import Callable, Set

from django.apps import apps
from django.db.models import Q, QuerySet
from wagtail.models import Page, get_page_models

from cms.core.french import format_thousands
from cms.core.modules import Module, get_mail_kind_modules, get_modules, is_available
from cms.mail.kinds import get_warning_codes
from cms.mail.models import Message, State

MAX_NAMED_RECORDS = 3

RecordFinder = Callable[[], QuerySet]

_finders: list[tuple[str, RecordFinder]] = []


def register(label: str) -> Callable[[RecordFinder], RecordFinder]:
    """Register a function that returns records in progress. The label names them and says what will stop."""

    def add(find: RecordFinder) -> RecordFinder:
        _finders.append((label, find))
        return find

    return add


def get_queued_emails(modules: Set[Module]) -> QuerySet[Message]:
    """Return the e-mails of these modules that have not left yet, except security warnings."""
    queued = Message.objects.filter(state=State.QUEUED).exclude(kind__in=get_warning_codes())
    kinds = queued.order_by().values_list("kind", flat=True).distinct()
    own_kinds = [kind for kind in kinds if modules & set(get_mail_kind_modules(kind))]
    # Requests share their kinds of e-mail, so their record tells the module.
    labels = [model._meta.label_lower for model in apps.get_models() if modules & set(get_modules(model))]
    is_own_request = Q(kind__startswith="requests.", related_record__regex=f"^({'|'.join(labels)}):")
    return queued.filter(Q(kind__in=own_kinds) | is_own_request)


def describe_ongoing_work(modules: Set[Module]) -> list[str]:
    """Return a French sentence for each kind of thing that would stop if these modules were switched off."""

    def is_affected(obj: object) -> bool:
        return is_available(obj) and not modules.isdisjoint(get_modules(obj))

    pages = Page.objects.live().exact_type(*filter(is_affected, get_page_models())).order_by("depth", "path")
    work = [
        *((label, find()) for label, find in _finders if is_affected(find)),
        ("Pages retirées du site", pages),
        ("E-mails en attente, qui ne partiront pas", get_queued_emails(modules)),
    ]
    return [_describe(label, records, count) for label, records in work if (count := records.count())]


def _describe(label: str, records: QuerySet, count: int) -> str:
    names = ", ".join(f"« {record} »" for record in records[:MAX_NAMED_RECORDS])
    return f"{label} ({format_thousands(count)}) : {names}{'…' if count > MAX_NAMED_RECORDS else '.'}"
