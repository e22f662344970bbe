"""Tests that upload each sample spreadsheet to its import page and check the result."""

import re

import pytest

from cms.core.errors import BusinessRuleError
from cms.imports.answers import answer_row_questions
from cms.imports.column_mapping import suggest_column_mapping
from cms.imports.formats import QUESTION, get_format
from cms.imports.uploads import save_column_mapping
from tests.cms.imports.helpers import join_row_messages, upload
from tests.spreadsheets import (
    contact_samples,
    member_samples,
    organisation_samples,
    other_files,
    people_samples,
    register_samples,
    team_samples,
    training_samples,
)

MODULES = [
    contact_samples,
    member_samples,
    organisation_samples,
    people_samples,
    register_samples,
    team_samples,
    training_samples,
]
SPREADSHEETS = [sheet for module in MODULES for sheet in module.SPREADSHEETS]


@pytest.mark.django_db
@pytest.mark.parametrize("sheet", SPREADSHEETS, ids=lambda sheet: sheet.made)
@pytest.mark.slow
def test_realistic_spreadsheet_imports_as_expected(sheet):
    sheet.records()
    import_format = get_format(sheet.format)
    batch = upload(sheet.format, sheet.content, name=sheet.file_name)
    if sheet.columns or sheet.filled:
        headings = batch.options["headings"]
        column_mapping = (
            dict.fromkeys(headings, "") | suggest_column_mapping(import_format, headings) | sheet.columns
        )
        batch = save_column_mapping(batch=batch, columns=column_mapping, filled=sheet.filled)
    assert batch.status == "ready", batch.error
    rows = list(batch.rows.order_by("line"))
    assert [row.line for row in rows] == list(sheet.rows)
    for row, described in zip(rows, import_format.describe_rows(rows), strict=True):
        check(row, described, sheet.rows[row.line], sheet.state)
    notes = " ".join(batch.notes).replace("\u00a0", " ")
    assert all(expected_note in notes for expected_note in sheet.notes), notes
    skippable_rows = import_format.get_out_of_scope_rows(batch.rows.all())
    assert tuple(skippable_rows.values_list("line", flat=True)) == sheet.elsewhere
    if answers := {
        (row.line, index): message["choices"][0][0]
        for row in rows
        for index, message in enumerate(row.messages)
        if message["level"] == QUESTION
    }:
        answer_row_questions(batch=batch, answers=answers)
        assert not batch.rows.filter(state="asked").exists(), "what is proposed is an answer"


def check(row, described, expected, state):
    """Compare a preview row with the expected values. « Fiche » is the record that the row refers to."""
    if isinstance(expected, str):
        assert expected in join_row_messages(row)
        assert row.has_warning or row.state in ("refused", "asked")
        return
    assert row.state == state, join_row_messages(row)
    values = {"Fiche": row.title}
    for label, _, new in described:
        values[label] = f"{values[label]} ; {new}" if label in values else new
    assert {label: values.get(label) for label in expected} == expected


@pytest.mark.django_db
@pytest.mark.parametrize("file", other_files.FILES, ids=lambda file: file.made)
def test_unsupported_file_with_spreadsheet_extension_is_rejected(file):
    with pytest.raises(BusinessRuleError, match=r"\s".join(map(re.escape, file.refusal.split()))):
        upload("people", file.content, name=file.file_name)
