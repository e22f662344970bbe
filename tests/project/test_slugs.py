"""Nobody is asked for a slug, except in the settings of a page."""

import pytest
from django import forms
from wagtail.admin.viewsets import viewsets
from wagtail.admin.viewsets.model import ModelViewSet
from wagtail.models import get_page_models

from cms.site.pages.models import Theme
from cms.site.pages.models.base import BasePage

pytestmark = pytest.mark.django_db


def is_slug_asked(name, field):
    is_slug = "slug" in name or (isinstance(field, forms.SlugField) and field.required)
    return is_slug and not field.widget.is_hidden


def test_no_form_asks_for_a_slug(site, admin_user):
    fields_by_form = {}
    for viewset in viewsets.viewsets:
        if isinstance(viewset, ModelViewSet):
            panel = viewset.get_edit_handler()
            form_class = panel.get_form_class() if panel else viewset.get_form_class()
            form = form_class() if "code" in form_class.base_fields else None
            fields_by_form[viewset.name] = form.fields if form else form_class.base_fields
    for model in get_page_models():
        if issubclass(model, BasePage):
            content_tab = model.get_edit_handler().children[0]
            assert "slug" not in content_tab.get_form_options().get("fields", ()), model
            fields_by_form[model.__name__] = model.copy_form_class(page=site.about, user=admin_user).fields
    assert {"themes", "newsletter", "StandardPage"} <= fields_by_form.keys()
    asked = [
        f"{form_name}.{name}"
        for form_name, fields in fields_by_form.items()
        for name, field in fields.items()
        if is_slug_asked(name, field)
    ]
    assert asked == []


def test_generated_slug_is_unique_and_survives_a_renaming():
    themes = [Theme.objects.create(name=name) for name in ("Cœur", "Cœur !", "?")]
    themes[0].name = "Cardiologie"
    themes[0].save()
    assert [theme.slug for theme in themes] == ["coeur", "coeur-2", "theme"]
