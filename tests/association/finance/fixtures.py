"""Fixtures for the tests that issue invoices. The conftest.py of each of their folders imports them."""

from itertools import count

import pytest

from association.finance.services import files


@pytest.fixture
def blank_invoices(monkeypatch):
    """Give each rendering of an invoice a few bytes of its own, where the PDF is not the subject."""
    ranks = count()
    monkeypatch.setattr(files, "render_invoice", lambda invoice, variant: b"%%PDF-%d" % next(ranks))
