"""Registration of the newsletter index page as a section of the site."""

from cms.site.pages import site_sections
from newsletter.issues.models import NewsletterIndexPage

site_sections.register(
    site_sections.SiteSection(
        NewsletterIndexPage,
        title="Lettres d’information",
        slug="lettres",
        description="Les lettres auxquelles on peut s’abonner, et leurs numéros passés.",
        order=30,
    )
)
