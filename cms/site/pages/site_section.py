"""The site sections that this app provides: news, agenda, FAQ, team, press, links and site map."""

from cms.site.pages import site_sections
from cms.site.pages.models import (
    EventIndexPage,
    FaqPage,
    LinksPage,
    NewsIndexPage,
    PressPage,
    SiteMapPage,
    TeamPage,
)
from cms.site.pages.site_sections import SiteSection

for section in (
    SiteSection(
        NewsIndexPage,
        title="Actualités",
        slug="actualites",
        about="Les actualités du réseau, par année et par catégorie, avec leur flux.",
        rank=20,
        in_menus=True,
    ),
    SiteSection(
        EventIndexPage,
        title="Agenda",
        slug="agenda",
        about="Les événements du réseau et de ses partenaires, à suivre dans un calendrier.",
        rank=30,
        in_menus=True,
    ),
    SiteSection(
        FaqPage,
        title="Questions fréquentes",
        slug="questions-frequentes",
        about="Ce que l’on vous demande souvent, et vos réponses, par sujet.",
        rank=70,
    ),
    SiteSection(
        TeamPage,
        title="L’équipe",
        slug="equipe",
        about="Les salariés du réseau, par site et par pôle, avec leur photo si vous le voulez.",
        rank=80,
    ),
    SiteSection(
        PressPage,
        title="Presse",
        slug="presse",
        about="Un contact pour les journalistes, les communiqués et les dossiers.",
        rank=90,
    ),
    SiteSection(
        LinksPage,
        title="Liens utiles",
        slug="liens-utiles",
        about="Les sites que vous conseillez. Les liens morts vous sont signalés.",
        rank=100,
    ),
    SiteSection(
        SiteMapPage,
        title="Plan du site",
        slug="plan-du-site",
        about="La liste de toutes les pages, mise à jour automatiquement.",
        rank=110,
    ),
):
    site_sections.register(section)
