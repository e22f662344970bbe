"""The website's parts of the crisis kit: the crisis page, and the banner that links to it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.conf import settings
from django.template.loader import render_to_string
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from cms.site.editorial import crisis_kit
from cms.site.editorial.banner import build_crisis_banner
from cms.site.editorial.crisis_kit import Announcement, CrisisPart
from cms.site.editorial.models import Crisis, CrisisPage
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.models import NetworkSettings
from cms.site.pages.sections.site_section_creation import NO_HOME_PAGE_MESSAGE
from cms.site.pages.sections.site_sections import get_home_page

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


class CrisisPagePart(CrisisPart):
    """The part that updates and publishes the crisis page, and creates it if needed.

    The page stays live after the crisis.
    """

    def describe_announcement(self, crisis: Crisis, announcement: Announcement) -> list[str]:
        page = crisis.page
        if page is None:
            return [f"Une page « {announcement.title} » est créée et publiée."]
        current_version = page.get_live_or_draft()
        changed = apply_announcement(current_version, crisis, announcement)
        if not page.live:
            return [
                f"La page « {current_version} », encore en brouillon, est publiée.",
                *current_version.get_publication_blockers(),
            ]
        draft_warning = " ; ses modifications en brouillon ne le sont pas"
        suffix = draft_warning if page.has_unpublished_changes else ""
        return [f"La page « {current_version} » est {'mise à jour' if changed else 'déjà publiée'}{suffix}."]

    def get_previews(self, crisis: Crisis, announcement: Announcement) -> list[tuple[str, str]]:
        """Return a preview of the banner and the top of the page."""
        page = crisis.page.get_live_or_draft() if crisis.page else build_crisis_page(announcement)
        apply_announcement(page, crisis, announcement)
        now = timezone.now()
        page.first_published_at = page.first_published_at or now
        page.last_published_at = now
        context = {
            "page": page,
            "alert_banner": build_crisis_banner(announcement.title, announcement.message, now, "#"),
            "network": NetworkSettings.current(),
            "demo": settings.DEMO,
        }
        return [("Sur le site", render_to_string("cms/site/editorial/crisis_preview.html", context))]

    def describe_end(self, crisis: Crisis) -> list[str]:
        if crisis.page is None:
            return []
        return [
            f"La page « {crisis.page} » reste consultable à la même adresse et indique qu’elle n’est plus "
            "mise à jour."
        ]

    def announce(self, crisis: Crisis, announcement: Announcement, user: AbstractUser) -> None:
        if crisis.page is None:
            crisis.page = create_crisis_page(announcement, user)
        page = crisis.page
        current_version = crisis.page.get_live_or_draft()
        if page.get_ancestors().filter(depth__gt=2, first_published_at=None, live=False).exists():
            raise BusinessRuleError(
                "La page parente de la page de crise est un brouillon : déplacez la page de crise, ou "
                "laissez le site la créer."
            )
        draft = page.get_latest_revision_as_object() if page.live and page.has_unpublished_changes else None
        if apply_announcement(current_version, crisis, announcement) or not page.live:
            # A user who may announce a crisis may publish this page, and only this one, without the publish
            # permission.
            current_version.save_revision(user=user).publish(user=user, skip_permission_checks=True)
            if draft:  # A colleague's unpublished changes stay a draft.
                apply_announcement(draft, crisis, announcement)
                draft.save_revision(user=user)
        if not filter_public_pages(CrisisPage.objects.filter(pk=page.pk)).exists():
            raise BusinessRuleError(
                "La page de crise ne peut pas être lue par tous : sa publication est programmée pour "
                "plus tard, elle est expirée, ou elle est réservée à certaines personnes."
            )


def build_crisis_page(announcement: Announcement) -> CrisisPage:
    return CrisisPage(
        title=announcement.title, introduction=announcement.message, text=announcement.text, live=False
    )


def create_crisis_page(announcement: Announcement, user: AbstractUser) -> CrisisPage:
    """Create an unpublished crisis page below the home page.

    Raises:
        BusinessRuleError: The site has no home page.
    """
    home = get_home_page()
    if home is None:
        raise BusinessRuleError(NO_HOME_PAGE_MESSAGE)
    page = build_crisis_page(announcement)
    page.owner = user
    return home.add_child(instance=page)


def apply_announcement(page: CrisisPage, crisis: Crisis, announcement: Announcement) -> bool:
    """Copy an announcement into a page without saving it, and return whether the page changed.

    A title or an introduction that an editor customised is preserved.
    """
    before = page.title, page.introduction, page.text
    page.text = announcement.text
    if page.title == crisis.title:
        page.title = announcement.title
    if page.introduction in ("", crisis.message):
        page.introduction = announcement.message
    return before != (page.title, page.introduction, page.text)


class BannerPart(CrisisPart):
    """The part that describes the banner to the user. cms.site.editorial.banner displays it."""

    def describe_announcement(self, crisis: Crisis, announcement: Announcement) -> list[str]:
        text = f" : {announcement.message}" if announcement.message else ""
        sentences = [f"Un bandeau s’affiche en haut de toutes les pages : « {announcement.title}{text} »."]
        if crisis.state == crisis.State.PREPARED:
            sentences.append(
                f"Un rappel de mise à jour est envoyé tous les {crisis.remind_every} jours à la personne "
                "responsable de la page."
            )
        return sentences

    def describe_end(self, crisis: Crisis) -> list[str]:
        return ["Le bandeau disparaît de toutes les pages.", "Les rappels de mise à jour s’arrêtent."]


crisis_kit.register_kit_part(CrisisPagePart())
crisis_kit.register_kit_part(BannerPart())
