"""The main pages of the site for cancers, guidelines, drug sheets and the library."""

from cms.site.pages.sections import site_sections
from knowledge.models import CancerIndexPage, DrugIndexPage, GuidelineIndexPage, LibraryPage

for section in (
    site_sections.SiteSection(
        CancerIndexPage,
        title="Par cancer",
        slug="cancers",
        description="Une page par cancer : référentiels, RCP, établissements, médicaments, aides et "
        "formations. Ces pages sont mises en ligne avec la rubrique.",
        order=11,
        in_menus=True,
        values={"introduction": "Choisissez un cancer pour voir les soins et les ressources de la région."},
    ),
    site_sections.SiteSection(
        GuidelineIndexPage,
        title="Référentiels",
        slug="referentiels",
        description="Les référentiels du réseau, par localisation, avec leur statut et leurs versions.",
        order=40,
        in_menus=True,
    ),
    site_sections.SiteSection(
        DrugIndexPage,
        title="Fiches médicament",
        slug="medicaments",
        description="Pour chaque médicament, une fiche pour les patients et une pour les professionnels.",
        order=50,
        in_menus=True,
    ),
    site_sections.SiteSection(
        LibraryPage,
        title="Bibliothèque",
        slug="bibliotheque",
        description="Les documents à télécharger, par thème, par nature et par public.",
        order=60,
    ),
):
    site_sections.register(section)
