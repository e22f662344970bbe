"""Creation of the missing site sections, as drafts under the home page."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING

from django.db import transaction
from wagtail.models import Page

from cms.core.errors import BusinessRuleError
from cms.site.pages.sections import site_sections

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


NO_HOME_PAGE_MESSAGE = "Le site n’a pas encore de page d’accueil : lancez d’abord « manage.py init_site »."


@transaction.atomic
def create_missing_sections(*, names: Collection[str], user: AbstractUser | None = None) -> list[Page]:
    """Create a draft page for each named section that has none, and return the new pages.

    A section that has a page anywhere in the tree is skipped, so the call is idempotent. If another page has
    the section's slug, Wagtail generates one from the title.

    Args:
        names: Values of SiteSection.name.
        user: The owner of the new pages, recorded as their creator in Wagtail's log.

    Raises:
        BusinessRuleError: The site has no home page.
    """
    home = site_sections.get_home_page()
    if home is None:
        raise BusinessRuleError(NO_HOME_PAGE_MESSAGE)
    # A concurrent call waits on this row lock, and then finds the pages already created.
    Page.objects.select_for_update(of=("self",)).get(pk=home.pk)
    home.refresh_from_db()
    created = []
    for section, page in site_sections.get_sections_with_pages():
        if page is None and section.name in names:
            created.append(_create_draft(section, home, user))
    return created


def _create_draft(section: site_sections.SiteSection, home: Page, user: AbstractUser | None) -> Page:
    is_slug_taken = home.get_children().filter(slug=section.slug).exists()
    page = section.page(
        title=section.title,
        slug="" if is_slug_taken else section.slug,
        show_in_menus=section.in_menus,
        owner=user,
        live=False,
        has_unpublished_changes=True,
        **section.values,
    )
    home.add_child(instance=page)
    page.save_revision(user=user)
    return page
