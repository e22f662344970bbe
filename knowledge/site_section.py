"""The main pages of the site for guidelines, drug sheets and the library."""

from cms.site.pages import site_sections
from knowledge.models import DrugIndexPage, GuidelineIndexPage, LibraryPage

for section in (
    site_sections.SiteSection(
        GuidelineIndexPage,
        title="Référentiels",
        slug="referentiels",
        about="Les référentiels du réseau, par localisation, avec leur statut et leurs versions.",
        rank=40,
        in_menus=True,
    ),
    site_sections.SiteSection(
        DrugIndexPage,
        title="Fiches médicament",
        slug="medicaments",
        about="Pour chaque médicament, une fiche pour les patients et une pour les professionnels.",
        rank=50,
    ),
    site_sections.SiteSection(
        LibraryPage,
        title="Bibliothèque",
        slug="bibliotheque",
        about="Les documents à télécharger, par thème, par nature et par public.",
        rank=60,
    ),
):
    site_sections.register(section)
