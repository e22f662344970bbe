"""The share of a price that is due for the hours attended."""

from decimal import Decimal

import pytest

from training.billing.rules import get_document_label, prorate


@pytest.mark.parametrize(
    ("attended", "planned", "due"),
    [(0, 7, "0"), (2, 7, "28.57"), (7, 7, "100"), (8, 7, "100"), (0, 0, "100")],
)
def test_price_is_prorated_to_the_cent_and_never_exceeded(attended, planned, due):
    assert prorate(Decimal(100), Decimal(attended), Decimal(planned)) == Decimal(due)


@pytest.mark.parametrize(
    ("kind", "payer", "label"),
    [
        ("agreement", "person", "Contrat"),
        ("agreement", "employer", "Convention"),
        ("quote", "person", "Devis"),
    ],
)
def test_agreement_of_somebody_who_pays_is_a_contract(kind, payer, label):
    assert get_document_label(kind, payer) == label
