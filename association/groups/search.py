"""The site search source for the working groups that have a public page."""

from collections.abc import Iterable, Iterator

from association.groups import public_directory
from association.groups.models import GroupsPage, StatusPeriod, WorkingGroup
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.search import registry

GROUP_SEARCH_KIND = SearchKind(
    "groupes", "Groupes de travail", order=50, icon="user", weight=0.85, is_directory=True
)


def get_search_entries(ids: Iterable[int]) -> Iterator[registry.Entry]:
    """Yield a search entry for each of these groups that is public, provided the groups page is public."""
    page = filter_public_pages(GroupsPage.objects.all()).first()
    page_url = page.get_url() if page else None
    if not page_url:
        return
    for group in public_directory.get_public_groups().filter(pk__in=ids).select_related("tumour_site"):
        yield registry.Entry(
            group.pk,
            GROUP_SEARCH_KIND,
            title=group.name,
            url=f"{page_url}{group.slug}/",
            text=group.mission,
            keywords=f"GT {group.get_kind_display()} {group.tumour_site or ''}",
        )


registry.register(
    registry.Source(
        "groups",
        model=WorkingGroup,
        kinds=(GROUP_SEARCH_KIND,),
        entries=get_search_entries,
        dependencies=((StatusPeriod, lambda period: [period.group_id]),),
        page_type=GroupsPage,
    )
)
