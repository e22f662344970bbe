"""Tests of which unreadable cells may be left out of a line, across all the formats."""

import pytest

from cms.imports.formats import all_formats, get_format
from cms.imports.widgets import ChoiceCellWidget, DateCellWidget, YesNoCellWidget

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("unbounded_reader")]


def get_droppable_columns(import_format):
    return [
        row for row in import_format.columns() if not (row.required or row.ask_if_missing or row.essential)
    ]


def test_date_choice_or_yes_no_is_left_out_only_where_empty_means_unknown():
    names = {
        column.column_name.split(": ")[-1].lower()
        for import_format in all_formats()
        for column in get_droppable_columns(import_format)
        if isinstance(column.widget, (ChoiceCellWidget, DateCellWidget, YesNoCellWidget))
    }
    assert names == {
        "civilité",
        "genre",
        "mode d’exercice",
        "nature",
        "date de la source",
        "ref_date",
        "phase",
    }


def test_care_service_is_never_imported_without_its_conditions():
    names = {column.column_name for column in get_droppable_columns(get_format("services"))}
    assert "Site web" in names
    assert not names & {"Coût", "Communes desservies", "Pour qui, à quelles conditions", "Localisations"}
