"""Fixtures for the tests of the ledger."""

from tests.association.finance.fixtures import blank_invoices  # noqa: F401
