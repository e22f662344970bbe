"""The registration of the governance page as one of the standard sections of the site."""

from association.governance.models import GovernancePage
from cms.site.pages import site_sections

site_sections.register(
    site_sections.SiteSection(
        GovernancePage,
        title="Instances",
        slug="instances",
        description="L’assemblée, le conseil d’administration, le bureau et qui y siège : elle se tient "
        "à jour seule.",
        order=12,
        in_menus=True,
    )
)
