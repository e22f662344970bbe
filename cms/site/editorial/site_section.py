"""The crisis page as a standard section of every site, so that it can be written before a crisis."""

from cms.site.editorial.models import CrisisPage
from cms.site.pages.sections import site_sections

site_sections.register(
    site_sections.SiteSection(
        CrisisPage,
        title="Informations de crise",
        slug="informations-de-crise",
        description="Page à préparer pour le kit de crise : les consignes, par organisme et par thème.",
        order=120,
    )
)
