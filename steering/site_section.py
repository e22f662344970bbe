"""Registration of the pages of the projects and of the funders as sections of the site."""

from cms.site.pages.sections.site_sections import SiteSection, register
from steering.models import FundersPage, ProjectsPage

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
register(
    SiteSection(
        FundersPage,
        title="Qui nous finance",
        slug="qui-nous-finance",
        description="Les subventions, labels et partenariats dont la case « Sur le site » est cochée.",
        order=17,
        values={"introduction": "Les organismes qui financent le réseau, avec les montants et leur objet."},
    )
)
