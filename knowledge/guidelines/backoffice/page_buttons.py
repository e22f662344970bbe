"""Page editor buttons that link to a guideline's detail page and actions."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from django.urls import reverse
from wagtail.admin.widgets.button import Button

from knowledge.guidelines.backoffice.guidelines import guideline_viewset
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.models import GuidelinePage

if TYPE_CHECKING:
    from wagtail.models import Page

    from association.people.models import User


VIEW_PERMISSION = "knowledge.view_guidelinelifecycle"


def get_guideline_buttons(page: Page, user: User) -> Iterator[Button]:
    """Yield a button for the detail page, then one for each action that the user can perform now."""
    if not issubclass(page.specific_class or object, GuidelinePage) or not user.has_perm(VIEW_PERMISSION):
        return
    lifecycle = GuidelineLifecycle.objects.select_related("current_version").filter(page_id=page.pk).first()
    if lifecycle is None:
        return
    detail_url = reverse(guideline_viewset.get_url_name("inspect"), args=[lifecycle.pk])
    yield Button("Fiche du référentiel", url=detail_url, icon_name="clipboard-list", priority=1)
    for rank, action in enumerate(guideline_viewset.transitions):
        if action.is_available(user, lifecycle):
            url = reverse(guideline_viewset.get_url_name(action.slug), args=[lifecycle.pk])
            yield Button(action.label, url=url, icon_name=action.icon, priority=2 + rank)
