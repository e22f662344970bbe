"""The registration of the governance page as one of the standard sections of the site."""

from association.governance.models import GovernancePage
from cms.site.pages.sections import site_sections

site_sections.register(
    site_sections.SiteSection(
        GovernancePage,
        title="Instances",
        slug="instances",
        description="Composition de l’assemblée, du conseil d’administration et du bureau, mise à jour "
        "automatiquement.",
        order=12,
        in_menus=True,
    )
)
