"""The warning that a published course cannot be seen, because the site has no live catalogue page."""

from typing import Any

from django.urls import reverse
from django.utils.html import format_html
from wagtail.admin import messages

from association.people.models import User
from cms.backoffice.display import link
from cms.site.pages.backoffice import can_create_sections
from training.catalogue.models import CataloguePage


def get_missing_section_warning(user: User) -> str:
    """Return French HTML that says why no course is visible and what to do, or "" if the page is live."""
    if CataloguePage.objects.live().exists():
        return ""
    advice = "Demandez à la personne qui gère le site de la publier"
    if can_create_sections(user):
        advice = link("Publiez-la", reverse("site_sections:index"))
    return format_html(
        "Rien n’est visible sur le site, et personne ne peut s’y inscrire, tant que la rubrique "
        "« Formations » n’est pas publiée. {}.",
        advice,
    )


class MissingSectionMixin:
    """A mixin for actions that publish a course. The warning precedes them, and replaces their success."""

    def get_section_warning(self: Any) -> str:
        """Return the warning if somebody withdrew the catalogue. A new one is published with its course."""
        is_withdrawn = CataloguePage.objects.filter(live=False).exclude(first_published_at=None).exists()
        return get_missing_section_warning(self.request.user) if is_withdrawn else ""

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"missing_prerequisite": self.get_section_warning()}

    def form_valid(self, form):
        warning = self.get_section_warning()
        self.shows_success_message = not warning
        response = super().form_valid(form)
        if warning and not form.errors:
            messages.warning(self.request, format_html("C’est enregistré. {}", warning))
        return response
