"""Fixtures for the tests that issue invoices. The conftest.py of each of their folders imports them."""

from itertools import count

import pytest

from association.finance.document_kinds import INVOICE
from association.finance.services import chorus_pro, files


@pytest.fixture
def blank_invoices(monkeypatch):
    """Give each rendering of an invoice a few bytes of its own, where the PDF is not the subject."""
    ranks = count()

    def render(invoice, variant=None, replacement=""):
        return b"%%PDF-%d" % next(ranks)

    monkeypatch.setitem(vars(INVOICE), "render", render)
    for module in (files, chorus_pro):
        monkeypatch.setattr(module, "render_invoice", render)
