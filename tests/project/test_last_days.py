"""Tests that every « Jusqu’au » includes its day, although periods are stored with an exclusive end."""

import re
from datetime import date
from pathlib import Path

import pytest
from django.apps import apps
from django.conf import settings
from wagtail.admin.panels import ObjectList

from association.organisations.models import Authority
from cms.backoffice.fields import LastDayField, LastDayPanel
from cms.backoffice.log_formatting import describe_field_change
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import ExclusiveEndMixin
from tests.cms.backoffice.test_traps import get_project_viewsets

pytestmark = pytest.mark.django_db

#: A link of interest (`link`) is stored as it was declared, with its last day.
SHOWN_END_PATTERN = re.compile(r"\{\{ (?!link\.)(?:[\w.]+\.)?(?:end_on|valid_until)\b")


def get_viewsets_with_exclusive_end():
    return [
        viewset
        for viewset in get_project_viewsets(RecordViewSet)
        if issubclass(viewset.model, ExclusiveEndMixin)
    ]


def test_every_end_on_is_declared_exclusive_except_that_of_a_link_of_interest():
    models = [model for model in apps.get_models() if hasattr(model, "end_on")]
    assert [model.__name__ for model in models if not issubclass(model, ExclusiveEndMixin)] == [
        "InterestLink"
    ]


def test_no_list_export_or_detail_page_shows_an_exclusive_end():
    for viewset in get_viewsets_with_exclusive_end():
        rows = [row for _, section in viewset.sections for row in section]
        shown = [
            *(getattr(column, "accessor", column) for column in viewset.list_display),
            *(row[1] if isinstance(row, tuple) else row for row in (*viewset.export, *rows)),
        ]
        assert viewset.model.exclusive_end_field not in shown, viewset


def test_no_form_asks_for_an_exclusive_end():
    for viewset in get_viewsets_with_exclusive_end():
        forms = [getattr(view, "form_class", None) for view in (viewset.add_view_class, *viewset.transitions)]
        forms.append(viewset._edit_handler and viewset._edit_handler.get_form_class())
        for form in filter(None, forms):
            field = form.base_fields.get(viewset.model.exclusive_end_field)
            assert field is None or isinstance(field, LastDayField), form


def test_no_template_shows_an_exclusive_end():
    templates = Path(settings.BASE_DIR, "templates").rglob("*.html")
    assert not [path.name for path in templates if SHOWN_END_PATTERN.search(path.read_text())]


def test_panel_shows_and_asks_for_the_last_day():
    form_class = ObjectList([LastDayPanel()]).bind_to_model(Authority).get_form_class()
    authority = Authority(end_on=date(2027, 1, 1))
    assert form_class(instance=authority)["end_on"].value() == date(2026, 12, 31)
    assert not form_class({"end_on": "2026-12-31"}, instance=authority).has_changed()
    assert form_class({"end_on": "2027-06-30"}, instance=authority).save(commit=False).end_on == date(
        2027, 7, 1
    )


def test_history_shows_the_last_day():
    assert describe_field_change(Authority, "end_on", None, "2027-01-01").endswith("31/12/2026")
