"""The site's steps in the onboarding checklist of a new network: the home page, then the legal pages."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.urls import reverse

from cms.backoffice import first_steps
from cms.site.pages.models import HomePage, NetworkSettings

if TYPE_CHECKING:
    from wagtail.models import Page


LEGAL_PAGE_FIELDS = ("legal_page", "privacy_page", "accessibility_page")


def get_home_page_edit_url() -> str:
    home = HomePage.objects.only("pk").first()
    return (
        reverse("wagtailadmin_pages:edit", args=[home.pk]) if home else reverse("wagtailadmin_explore_root")
    )


@first_steps.register(
    "Présenter le réseau sur la page d’accueil",
    get_home_page_edit_url,
    rank=80,
    permission="wagtailcore.publish_page",
    description="Une photo, quelques phrases, et les liens que patients et professionnels cherchent "
    "d’abord. Les autres pages (agenda, documents, groupes…) se créent dans "
    "« Site », « Rubriques du site ».",
)
def has_home_page_introduction() -> bool:
    return any(home.raw_hero.get("text") or home.image_id for home in HomePage.objects.all())


def get_legal_pages() -> list[Page | None]:
    """Return the three pages required by law, with None for each that is not set in the network settings."""
    network = NetworkSettings.objects.select_related(*LEGAL_PAGE_FIELDS).first() or NetworkSettings()
    return [getattr(network, name) for name in LEGAL_PAGE_FIELDS]


def get_next_legal_page_url() -> str:
    """Return the edit URL of the first unpublished legal page, or else of the network settings."""
    draft = next((page for page in get_legal_pages() if page and not page.live), None)
    if draft:
        return reverse("wagtailadmin_pages:edit", args=[draft.pk])
    return reverse("wagtailsettings:edit", args=["pages", "networksettings"])


@first_steps.register(
    "Publier les mentions légales",
    get_next_legal_page_url,
    rank=90,
    permission="wagtailcore.publish_page",
    description="Trois pages sont obligatoires : mentions légales, données personnelles, accessibilité. "
    "Elles sont préremplies : complétez les « [à compléter…] », puis publiez. Les coordonnées du "
    "réseau sont ajoutées automatiquement.",
)
def are_legal_pages_published() -> bool:
    return all(page and page.live for page in get_legal_pages())
