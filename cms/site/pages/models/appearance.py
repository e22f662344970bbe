"""The screen on which the communication officer chooses the site's theme, colour and logo."""

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.contrib.settings.models import register_setting
from wagtail.models import PreviewableMixin

from cms.site.pages.models.home import HomePage
from cms.site.pages.models.settings import NetworkSettings


@register_setting(icon="image")
class Appearance(PreviewableMixin, NetworkSettings):
    """A proxy that gives four fields of NetworkSettings their own screen and permission."""

    edit_handler = ObjectList(
        [
            FieldPanel("site_theme", widget=forms.RadioSelect),
            FieldPanel("accent", widget=forms.ColorInput),
            FieldPanel("logo"),
            FieldPanel("logo_has_name"),
        ]
    )

    class Meta:
        proxy = True
        verbose_name = "apparence du site"

    def serve_preview(self, request: HttpRequest, mode_name: str) -> HttpResponse:
        """Render the home page with the unsaved choices, or an empty page if there is no home page."""
        home = HomePage.objects.first()
        if home is None:
            return render(request, "base.html", {"network": self})
        return render(request, home.get_template(request), home.get_context(request) | {"network": self})
