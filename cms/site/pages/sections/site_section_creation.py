"""Creation of the missing site sections, as drafts under the home page, and their first publication."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.urls import reverse
from wagtail.models import Page

from cms.core.distribution import MANAGE_COMMAND
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.site.pages.sections import site_sections

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


NO_HOME_PAGE_MESSAGE = (
    f"Le site n’a pas encore de page d’accueil : lancez d’abord « {MANAGE_COMMAND} init_site »."
)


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
    lock_record(home, Page.objects)
    home.refresh_from_db()
    created = []
    for section, page in site_sections.get_sections_with_pages():
        if page is None and section.name in names:
            created.append(_create_draft(section, home, user))
    return created


def get_or_create_section[SectionPage: Page](
    model: type[SectionPage], user: AbstractUser | None
) -> SectionPage:
    """Return the page of a section, created as a draft if it has none.

    The home page stays locked until the caller's transaction ends, so concurrent callers take turns.
    """
    create_missing_sections(names=[model._meta.label_lower], user=user)
    return cast("SectionPage", model.objects.get())


def publish_new_section(page: Page) -> None:
    """Publish a section as it was created, unless it has been published before or is scheduled.

    A later draft, which nobody has approved, stays a draft. So does a section that breaks a publication rule.
    """
    if page.live or page.first_published_at or page.scheduled_revision:
        return
    revision = page.revisions.order_by("pk").first() or page.specific.save_revision()
    if not revision.as_object().get_publication_errors():
        revision.publish()


def publish_section_of(instance: Page, **kwargs: object) -> None:
    """Publish the list that a page belongs to, such as the agenda, so that its breadcrumb leads somewhere."""
    parent = instance.get_parent()
    if parent and getattr(parent.specific_class, "add_label", ""):
        publish_new_section(parent)


def get_add_page_url(model: type[Page], user: AbstractUser) -> str | None:
    """Return the URL that adds a page of this type to its section, or None if the user may not.

    While the section is missing, static/cms/site/pages/missing-section.js posts to this URL, which creates
    the section as a draft and opens the editor.
    """
    section_model = model.allowed_parent_page_models()[0]
    section = section_model.objects.first()
    parent = section or site_sections.get_home_page()
    if not (parent and parent.permissions_for_user(user).can_add_subpage()):
        return None
    if section is None:
        return f"{reverse('site_sections:index')}?pour={section_model._meta.label_lower}"
    return reverse("wagtailadmin_pages:add", args=[model._meta.app_label, model._meta.model_name, section.pk])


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
