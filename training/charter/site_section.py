"""Registration of the funding register page as a site section."""

from cms.site.pages import site_sections
from training.charter.models import FundingRegisterPage

site_sections.register(
    site_sections.SiteSection(
        FundingRegisterPage,
        title="Financement des formations",
        slug="financement-formations",
        description="Qui paie les formations, ligne par ligne, et la charte qui l’encadre : elle se "
        "tient à jour seule.",
        order=21,
        in_menus=True,
    )
)
