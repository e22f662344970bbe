"""Registration of the working groups page as one of the site's standard sections."""

from association.groups.models import GroupsPage
from cms.site.pages.sections import site_sections

site_sections.register(
    site_sections.SiteSection(
        GroupsPage,
        title="Groupes de travail",
        slug="groupes",
        description="Les groupes, leur mission et leurs travaux, mis à jour automatiquement.",
        order=15,
        in_menus=True,
    )
)
