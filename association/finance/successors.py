"""Who answers for the account of a member that was absorbed. Its invoices and payments stay in its name."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from django.db.models import Exists, OuterRef

from association.organisations.models import Organisation
from cms.core.dated import today


def get_successors() -> dict[Organisation, Organisation]:
    """Return the legal successor of each absorbed member, through any later merger, in one query.

    A body that has been admitted again since answers for itself.
    """
    model: Any = Organisation._meta.get_field("memberships").related_model
    later = model.objects.filter(organisation=OuterRef("organisation"), active_from__gte=OuterRef("ended_on"))
    mergers = model.objects.filter(~Exists(later), merged_into__isnull=False, ended_on__lte=today())
    successors: dict[Organisation, Organisation] = {}
    for merger in mergers.select_related("organisation", "merged_into").order_by("ended_on", "pk"):
        into = successors.get(merger.merged_into, merger.merged_into)
        successors |= {body: into for body, former in successors.items() if former == merger.organisation}
        successors[merger.organisation] = into
    return {body: successor for body, successor in successors.items() if body != successor}


def get_absorbed(organisations: Iterable[Organisation]) -> list[Organisation]:
    """Return the bodies of which one of these organisations is the legal successor."""
    return [body for body, successor in get_successors().items() if successor in organisations]
