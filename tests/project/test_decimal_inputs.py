"""Tests that decimals are typed in text inputs: in a number input, an English browser drops the comma."""

from decimal import Decimal

from django import forms
from django.urls import get_resolver
from wagtail.admin.viewsets import viewsets
from wagtail.models import get_page_models

from cms.site.pages.blocks.places import PlaceBlock
from cms.site.pages.public_forms.form_fields import AccessibleFormBuilder


def get_subclasses(cls):
    return {cls}.union(*map(get_subclasses, cls.__subclasses__()))


def test_no_form_takes_a_decimal_in_a_number_input(db):
    assert get_resolver().url_patterns  # This imports every view.
    handlers = [getattr(viewset, "_edit_handler", None) for viewset in viewsets.viewsets]
    handlers += [model.get_edit_handler() for model in get_page_models()]
    built = [handler.get_form_class() for handler in handlers if handler]
    decimals = {
        f"{form.__name__}.{name}": field
        for form in {*built, *get_subclasses(forms.BaseForm)}
        for name, field in getattr(form, "base_fields", {}).items()
        if isinstance(field, forms.DecimalField)
    }
    assert decimals["FinanceLineForm.actual"].clean("114 710,50") == Decimal("114710.50")
    assert [name for name, field in decimals.items() if isinstance(field.widget, forms.NumberInput)] == []


def test_blocks_and_public_forms_take_a_decimal_comma():
    latitude = PlaceBlock().child_blocks["latitude"].field
    for field in (latitude, AccessibleFormBuilder([]).create_number_field(None, {})):
        assert field.widget.input_type == "text"
        assert field.clean("48,8566") == field.clean("48.8566") == Decimal("48.8566")
