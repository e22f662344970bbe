"""Registration of the projects page as a section of the site."""

from cms.site.pages.site_sections import SiteSection, register
from steering.models import ProjectsPage

register(
    SiteSection(
        ProjectsPage,
        title="Projets",
        slug="projets",
        description="Les projets, études et évaluations que le réseau rend publics, ses unités et "
        "ses réseaux liés.",
        order=16,
    )
)
