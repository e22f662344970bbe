"""The onboarding step that offers the WordPress import. A network without a former site writes its news."""

from cms.backoffice import first_steps
from cms.site.pages.models import NewsPage
from cms.site.wordpress.models import WordPressImport


@first_steps.register(
    "Importer votre site WordPress, ou publier une actualité",
    "wordpress:index",
    rank=78,
    permission="wordpress.add_wordpressimport",
    description="L’import reprend les pages, les actualités, les événements, les fichiers, le menu et les "
    "mentions légales. Faites-le avant de rédiger ces pages ici.",
)
def has_first_content() -> bool:
    return NewsPage.objects.live().exists() or WordPressImport.objects.filter(status="done").exists()
