"""The group members that an organisation confirms once a year."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.groups.models import GroupRole
from association.membership.confirmations.confirmed_parts import register_confirmed_part

if TYPE_CHECKING:
    from association.organisations.models import Organisation


def describe_group_members(organisation: Organisation) -> list[str]:
    """Describe in French each current group role held on behalf of an organisation or one of its sites."""
    organisation_ids = [organisation.pk, *organisation.sites.values_list("pk", flat=True)]
    roles = (
        GroupRole.objects.active()
        .with_represented_organisation()
        .filter(represented_organisation_id__in=organisation_ids)
    )
    rows = roles.select_related("person", "group").order_by("person__search_text", "pk")
    return [
        f"{row.person.formal_name}, {row.get_role_display().lower()} du groupe « {row.group} »"
        for row in rows
    ]


register_confirmed_part("Experts représentant l’organisation dans les groupes")(describe_group_members)
