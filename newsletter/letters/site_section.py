"""Registration of the newsletter index page as a section of the site."""

from cms.site.pages import site_sections
from newsletter.letters.models import LettersPage

site_sections.register(
    site_sections.SiteSection(
        LettersPage,
        title="Newsletters",
        slug="lettres",
        about="Les newsletters ouvertes à l’abonnement et leurs archives.",
        rank=30,
    )
)
