"""Malformed uploads never crash, errors name their cell, and only valid rows are imported."""

import pytest
from django.urls import reverse

from association.organisations.models import Organisation
from cms.core.errors import BusinessRuleError
from cms.imports.confirmation import confirm
from cms.imports.models import ImportRow
from tests.cms.imports.corpus import list_cases
from tests.cms.imports.helpers import upload

CASES = list(list_cases())

pytestmark = pytest.mark.django_db


def test_preview_shows_bad_cells_escaped(secretary_client):
    batch = upload("organisations", CASES[0].content)
    page = secretary_client.get(reverse("imports:batch", args=[batch.pk])).text
    assert "&lt;script&gt;alert(1)" in page
    assert "<script>alert(1)" not in page


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES, ids=lambda case: case.name)
def test_malformed_file_is_rejected_or_only_valid_rows_are_imported(case):
    try:
        batch = upload("organisations", case.content, name=case.file_name)
        error_text = batch.error
    except BusinessRuleError as error:
        batch = None
        error_text = str(error)
    assert not Organisation.objects.exists()
    if case.file_error is None:
        assert batch is None or batch.status in ("ready", "failed", "pairing")
    elif case.file_error or error_text:
        assert case.file_error in error_text
        assert batch is None or batch.status in ("failed", "pairing")
    else:
        check_rows(case, batch)


def check_rows(case, batch):
    rejected_rows = {row.line: row for row in batch.rows.filter(state__in=ImportRow.BLOCKED_STATES)}
    # An unreadable optional cell is left out, with a warning, unless the line would change its meaning.
    needed = ("", "Raison sociale", "Personnalité juridique", "Fermé le")
    assert rejected_rows.keys() == {line for line, (column, *_) in case.bad.items() if column in needed}
    for line, (column, value, reason) in case.bad.items():
        errors = [message for message in batch.rows.get(line=line).messages if message["level"] != "info"]
        assert any(
            (message["column"], message["value"]) == (column, value) and reason in message["text"]
            for message in errors
        ), errors
    valid_count = batch.rows.exclude(state__in=ImportRow.BLOCKED_STATES).count()
    if valid_count:
        confirm(batch=batch, user=None)
        second_batch = upload("organisations", case.content, name=case.file_name)
        assert not second_batch.rows.filter(state__in=["new", "changed"]).exists(), (
            "the same file changes nothing"
        )
    else:
        with pytest.raises(BusinessRuleError, match="rien à importer"):
            confirm(batch=batch, user=None)
    assert Organisation.objects.count() == valid_count
