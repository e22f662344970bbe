"""Who answers for the account of a body that was absorbed. Its invoices and payments stay in its name."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from association.involvements.events import EventKind
from association.life_events.models import LifeEvent
from association.organisations.models import Organisation
from cms.core.dated import today


def get_successors() -> dict[Organisation, Organisation]:
    """Return the legal successor of each absorbed body, through any later merger, in at most two queries.

    A body that has been admitted again since answers for itself.
    """
    successors: dict[int, int] = {}
    for absorbed, into, _ in get_mergers(until=today()):
        into = successors.get(into, into)
        successors |= {body: into for body, former in successors.items() if former == absorbed}
        successors[absorbed] = into
    bodies = Organisation.objects.in_bulk({*successors, *successors.values()})
    return {bodies[body]: bodies[into] for body, into in successors.items() if body != into}


def get_mergers(until: date = date.max) -> QuerySet:
    """Return (absorbed id, absorber id, date), oldest first, except for a body admitted again since.

    A body that was no member has only its life event, and an old merger only its membership.
    """
    model: Any = Organisation._meta.get_field("memberships").related_model

    def select(rows: QuerySet, into: str, on: str) -> QuerySet:
        later = model.objects.filter(organisation=OuterRef("organisation"), active_from__gte=OuterRef(on))
        is_merger = Q((f"{into}__isnull", False), (f"{on}__lte", until))
        rows = rows.exclude(organisation=F(into))  # The two records were merged as duplicates since.
        return rows.filter(is_merger, ~Exists(later)).order_by().values_list("organisation", into, on)

    events = LifeEvent.objects.filter(kind=EventKind.ABSORPTION).exclude(state=LifeEvent.State.CANCELLED)
    mergers = select(model.objects.all(), "merged_into", "ended_on")
    return mergers.union(select(events, "new_organisation", "on")).order_by("ended_on", "organisation")


def get_absorbed(organisations: Iterable[Organisation]) -> list[Organisation]:
    """Return the bodies of which one of these organisations is the legal successor."""
    return [body for body, successor in get_successors().items() if successor in organisations]
