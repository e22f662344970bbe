"""Registration of the catalogue page as a site section."""

from cms.site.pages.sections import site_sections
from training.catalogue.models import CataloguePage

site_sections.register(
    site_sections.SiteSection(
        CataloguePage,
        title="Formations",
        slug="formations",
        description=(
            "Les formations du réseau et de ses partenaires, avec leurs dates. Cette page est mise à jour "
            "automatiquement."
        ),
        order=20,
        in_menus=True,
    )
)
