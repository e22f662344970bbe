"""Registration of the members' directory as a section of the public site."""

from association.membership.directory.models import MembersPage
from cms.site.pages.sections import site_sections

site_sections.register(
    site_sections.SiteSection(
        MembersPage,
        title="Adhérents",
        slug="adherents",
        description="L’annuaire des adhérents, par collège et sur la carte, mis à jour automatiquement.",
        order=10,
        in_menus=True,
    )
)
