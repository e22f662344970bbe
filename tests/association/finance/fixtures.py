"""Fixtures for the tests that issue invoices. The conftest.py of each of their folders imports them."""

from itertools import count

import pytest
from django.conf import settings

from association.finance.services import files


@pytest.fixture(autouse=True)
def _real_helloasso_is_out_of_reach(monkeypatch):
    """Leave HelloAsso without an address, so that even faulty code only reaches the `helloasso` fixture."""
    monkeypatch.setattr(settings, "HELLOASSO_URL", "")


@pytest.fixture
def blank_invoices(monkeypatch):
    """Give each rendering of an invoice a few bytes of its own, where the PDF is not the subject."""
    ranks = count()
    monkeypatch.setattr(files, "render_invoice", lambda invoice, variant: b"%%PDF-%d" % next(ranks))
