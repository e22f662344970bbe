"""The alert banner displayed at the top of every page."""

from __future__ import annotations

from collections.abc import Callable, Collection
from datetime import datetime
from typing import TYPE_CHECKING

from django.core.exceptions import ValidationError
from django.db import models
from django.http import HttpRequest
from wagtail.admin.panels import FieldRowPanel, MultiFieldPanel
from wagtail.contrib.settings.models import register_setting

from cms.core.cleaners import MAX_URL_LENGTH
from cms.site.pages import rules
from cms.site.pages.fields import optional_foreign_key
from cms.site.pages.layout.navigation import get_public_page_ids
from cms.site.pages.models.menu_and_footer import LayoutSettings

if TYPE_CHECKING:
    from wagtail.models import Page


@register_setting(icon="warning")
class AlertBanner(LayoutSettings):
    """The banner written by editors, shown when no app provides its own (cms.site.pages.layout.banners)."""

    class Tone(models.TextChoices):
        INFORMATION = "info", "Information"
        WARNING = "warning", "Attention"
        ALERT = "alert", "Alerte"

    active = models.BooleanField("affiché", default=False)
    tone = models.CharField("type", max_length=10, choices=Tone.choices, default=Tone.INFORMATION)
    text = models.CharField("texte", max_length=240, blank=True, help_text="Une phrase ou deux.")
    link_label = models.CharField("texte du lien", max_length=60, blank=True)
    link_page = optional_foreign_key("wagtailcore.Page", "vers une page du site")
    link_url = models.URLField("ou vers une adresse", max_length=MAX_URL_LENGTH, blank=True)
    starts_at = models.DateTimeField("à partir du", null=True, blank=True)
    ends_at = models.DateTimeField("jusqu’au", null=True, blank=True)

    panels = [
        "active",
        "text",
        "tone",
        MultiFieldPanel(["link_label", "link_page", "link_url"], heading="Lien"),
        FieldRowPanel(["starts_at", "ends_at"], heading="Dates"),
    ]

    class Meta:
        verbose_name = "bandeau d’alerte"

    def clean(self) -> None:
        super().clean()
        errors = {}
        if self.active and not self.text.strip():
            errors["text"] = "Saisissez le texte du bandeau, ou décochez « Affiché »."
        targets = [target for target in (self.link_page_id, self.link_url) if target]
        if len(targets) > 1:
            errors["link_url"] = "Indiquez soit une page du site, soit une adresse."
        elif bool(targets) != bool(self.link_label):
            errors["link_label"] = "Indiquez le texte et la destination du lien, ou laissez les deux vides."
        if self.starts_at and self.ends_at and self.ends_at <= self.starts_at:
            errors["ends_at"] = "La date de fin doit être postérieure à la date de début."
        if errors:
            raise ValidationError(errors)

    def is_visible_at(self, now: datetime) -> bool:
        """Return whether the banner is enabled, has a text and is within its dates at this time."""
        return self.active and bool(self.text) and rules.is_in_period(now, self.starts_at, self.ends_at)

    def next_change(self, now: datetime) -> datetime | None:
        """Return the next time at which the banner is scheduled to appear or disappear, or None."""
        if not (self.active and self.text):
            return None
        return rules.get_next_period_boundary(now, self.starts_at, self.ends_at)

    def get_link_url(
        self,
        request: HttpRequest | None = None,
        get_public_ids: Callable[[list[Page]], Collection[int]] = get_public_page_ids,
    ) -> str:
        """Return the URL of the banner's link, or an empty string if its page is not public.

        Args:
            get_public_ids: Returns the primary keys of the public pages among those given. A caller that
                already knows them can pass its own function to save a query.
        """
        page = self.link_page
        if not page:
            return self.link_url
        if page.pk not in get_public_ids([page]):
            return ""
        return page.get_url(request) or ""
