"""Lookup of the public page that shows a group."""

from __future__ import annotations

from django.db.models import Exists, QuerySet

from association.groups.models import GroupsPage, WorkingGroup
from cms.site.pages.layout.navigation import filter_public_pages


def get_pages_showing_group(group: int | None) -> QuerySet[GroupsPage]:
    """Return the groups page if it is public and shows the group with this primary key today."""
    running = WorkingGroup.objects.filter(pk=group or 0, is_published=True).running()
    return filter_public_pages(GroupsPage.objects.filter(Exists(running)))
