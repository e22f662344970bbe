"""A block that embeds a form page in another page."""

from __future__ import annotations

from collections.abc import Iterable
from copy import copy
from typing import TYPE_CHECKING

from django.db.models import F, QuerySet
from wagtail import blocks

from cms.site.pages.blocks.groups import LINKS_BLOCK_GROUP
from cms.site.pages.restrictions.page_restrictions import IsUnrestricted

if TYPE_CHECKING:
    from cms.site.pages.models import FormPage


class FormChooserBlock(blocks.PageChooserBlock):
    """A form page chooser that also loads the fields and `is_unrestricted`, in two queries for all pages."""

    def __init__(self, **kwargs):
        super().__init__(page_type="pages.FormPage", **kwargs)

    def bulk_to_python(self, values):
        """Return a separate instance per value, in order, with None if it was deleted, as Wagtail does."""
        forms = {form.pk: form for form in self._get_annotated_forms(values)}
        return [copy(forms[pk]) if pk in forms else None for pk in values]

    def ensure_annotated(self, form: FormPage) -> FormPage | None:
        """Return the form page with `is_unrestricted`, which a chosen but unsaved value does not have yet."""
        return form if hasattr(form, "is_unrestricted") else self._get_annotated_forms([form.pk]).first()

    def _get_annotated_forms(self, page_ids: Iterable[int]) -> QuerySet[FormPage]:
        forms = self.model_class.objects.filter(pk__in=page_ids).annotate(
            is_unrestricted=IsUnrestricted(F("pk"))
        )
        return forms.prefetch_related("form_fields")


class FormBlock(blocks.StructBlock):
    """A form's title, a summary of its fields, and a button that opens the form in place.

    The button loads the fields (static/cms/site/pages/form-in-place.js) because a form contains a per-visitor
    token, which would prevent caching the page. Without JavaScript, the button links to the form page. The
    form page receives the submission in both cases.
    """

    title = blocks.CharBlock(
        label="titre", required=False, max_length=120, help_text="Par défaut : le titre du formulaire."
    )
    form = FormChooserBlock(
        label="formulaire",
        help_text="Une page « formulaire » du site. Tant qu’elle n’est pas publiée, ou si elle est réservée, "
        "le bloc ne s’affiche pas.",
    )

    class Meta:
        label = "Formulaire"
        icon = "form"
        group = LINKS_BLOCK_GROUP
        template = "cms/site/pages/blocks/form.html"
        description = "Un formulaire du site, que l’on ouvre et remplit sans quitter la page."
        preview_template = "cms/site/pages/blocks/previews/form.html"

    def get_context(self, value, parent_context=None):
        """Build the context, silently omitting a form that is unpublished, restricted or deleted."""
        form = value.get("form")
        if form:
            form = self.child_blocks["form"].ensure_annotated(form)
        public_form = form if form and form.live and form.is_unrestricted else None
        fields = list(public_form.form_fields.all()) if public_form else []
        default_title = public_form.title if public_form else ""
        return super().get_context(value, parent_context) | {
            "form_page": public_form,
            "title": value.get("title") or default_title,
            "has_file_field": any(field.field_type == "file" for field in fields),
            "has_conditions": any(field.condition_answer for field in fields),
            "required": ", ".join(field.label for field in fields if field.required),
            "optional": ", ".join(field.label for field in fields if not field.required),
        }
