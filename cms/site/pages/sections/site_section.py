"""The site sections that this app provides: news, agenda, FAQ, team, press, links and site map."""

from cms.site.pages.models import (
    EventIndexPage,
    FaqPage,
    LinksPage,
    NewsIndexPage,
    PressPage,
    SiteMapPage,
    TeamPage,
)
from cms.site.pages.sections import site_sections
from cms.site.pages.sections.site_sections import SiteSection

for section in (
    SiteSection(
        NewsIndexPage,
        title="Actualités",
        slug="actualites",
        description="Les actualités du réseau, par année et par catégorie, avec leur flux.",
        order=20,
        in_menus=True,
    ),
    SiteSection(
        EventIndexPage,
        title="Agenda",
        slug="agenda",
        description="Les événements du réseau et de ses partenaires, à suivre dans un calendrier.",
        order=30,
        in_menus=True,
    ),
    SiteSection(
        FaqPage,
        title="Questions fréquentes",
        slug="questions-frequentes",
        description="Ce que l’on vous demande souvent, et vos réponses, par sujet.",
        order=70,
    ),
    SiteSection(
        TeamPage,
        title="L’équipe",
        slug="equipe",
        description="Les salariés du réseau, par site et par pôle, avec leur photo si vous le voulez.",
        order=80,
    ),
    SiteSection(
        PressPage,
        title="Presse",
        slug="presse",
        description="Un contact pour les journalistes, les communiqués et les dossiers.",
        order=90,
    ),
    SiteSection(
        LinksPage,
        title="Liens utiles",
        slug="liens-utiles",
        description="Les sites que vous conseillez. Les liens morts vous sont signalés.",
        order=100,
    ),
    SiteSection(
        SiteMapPage,
        title="Plan du site",
        slug="plan-du-site",
        description="La liste de toutes les pages, mise à jour automatiquement.",
        order=110,
    ),
):
    site_sections.register(section)
