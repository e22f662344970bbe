"""Registration of the newsletter index page as a section of the site."""

from cms.site.pages.sections import site_sections
from newsletter.issues.models import NewsletterIndexPage

site_sections.register(
    site_sections.SiteSection(
        NewsletterIndexPage,
        title="Newsletters",
        slug="lettres",
        description="Les newsletters ouvertes à l’abonnement et leurs archives.",
        order=30,
    )
)
