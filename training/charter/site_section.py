"""Registration of the funding register page as a site section."""

from cms.site.pages.sections import site_sections
from training.charter.models import FundingRegisterPage

site_sections.register(
    site_sections.SiteSection(
        FundingRegisterPage,
        title="Financement des formations",
        slug="financement-formations",
        description=(
            "Le registre des financements des formations et la charte qui les encadre. Cette page est mise "
            "à jour automatiquement."
        ),
        order=21,
        in_menus=True,
    )
)
