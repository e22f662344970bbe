"""The style guide: every component of the site on one page, for those who build pages."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from django import forms
from django.conf import settings
from django.contrib.auth.decorators import login_required, permission_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.template.loader import render_to_string

from cms.site.pages.blocks import BODY_BLOCKS
from cms.site.pages.models import AlertBanner
from cms.site.pages.pagination import paginate

if TYPE_CHECKING:
    from wagtail.blocks import Block


class StyleGuideSampleForm(forms.Form):
    """A form with each kind of field, which the style guide shows both empty and with errors."""

    name = forms.CharField(label="Nom", help_text="Tel qu’il doit paraître sur l’attestation.")
    email = forms.EmailField(label="Adresse e-mail")
    college = forms.ChoiceField(
        label="Collège",
        required=False,
        choices=[("", "Tous"), ("1", "Établissements publics"), ("2", "Usagers")],
    )
    message = forms.CharField(label="Message", required=False, widget=forms.Textarea(attrs={"rows": 3}))
    agreed = forms.BooleanField(label="J’ai lu la charte du réseau")


@login_required
@permission_required("wagtailadmin.access_admin", raise_exception=True)
def style_guide(request: HttpRequest) -> HttpResponse:
    return render(
        request,
        "pages/style_guide.html",
        {
            "sample_form": StyleGuideSampleForm(),
            "sample_form_in_error": StyleGuideSampleForm(
                {"name": "", "email": "secretariat@", "message": ""}, prefix="erreur"
            ),
            "page_obj": paginate(range(240), request.GET.get("page", 3), 20),
            "breadcrumbs": [("Accueil", "/"), ("Guide de style", "/style/")],
            "icons": [
                {"name": path.stem, "template": f"icons/{path.name}"}
                for path in sorted(Path(settings.BASE_DIR, "templates", "icons").glob("*.svg"))
            ],
            "blocks": [{"label": block.label, "sample": _render_sample(block)} for _, block in BODY_BLOCKS],
            "banner_tones": AlertBanner.Tone.values,
            "colours": ["ink", "teal", "teal-pale", "madder", "madder-pale", "sand", "line", "ochre-pale"],
        },
    )


def _render_sample(block: Block) -> str:
    """Render a block as the editor's block chooser does: from its sample template or its preview value."""
    preview = getattr(block.meta, "preview_template", "")
    if preview:
        return render_to_string(preview.replace("/previews/", "/samples/"))
    return block.render(block.get_preview_value())
