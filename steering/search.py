"""The site search source for public projects."""

from collections.abc import Iterable, Iterator

from care.page_urls import get_public_page_url
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.search import registry
from steering.models import Project, ProjectsPage

PROJECT_SEARCH_KIND = SearchKind("projets", "Projets et études", order=72, icon="document")


def get_project_entries(ids: Iterable[int]) -> Iterator[registry.Entry]:
    if page_url := get_public_page_url(ProjectsPage):
        for project in Project.objects.filter(pk__in=ids, public=True):
            text = " ".join(filter(None, (project.summary, project.results, project.method)))
            url = f"{page_url}{project.pk}/"
            yield registry.Entry(
                project.pk,
                PROJECT_SEARCH_KIND,
                title=project.title,
                url=url,
                text=text,
                keywords=project.get_kind_display(),
            )


registry.register(
    registry.Source(
        "projects",
        model=Project,
        kinds=(PROJECT_SEARCH_KIND,),
        entries=get_project_entries,
        page_type=ProjectsPage,
    )
)
