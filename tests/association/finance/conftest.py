"""Fixtures for the tests of the ledger."""

from tests.association.finance.fixtures import _real_helloasso_is_out_of_reach, blank_invoices  # noqa: F401
