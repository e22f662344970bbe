"""Tests of the stored status of a membership, and of why an organisation is not a member."""

from datetime import date

import pytest

from association.membership.services.statuses import compute_statuses, explain_not_member
from tests import factories
from tests.association.membership.rows import SINCE, create_membership

pytestmark = pytest.mark.django_db


def test_first_signature_of_each_required_text_counts_unless_signatures_are_waived():
    signed, unsigned, waived = rows = [create_membership() for _ in range(3)]
    waived.signatures_waived = True
    for version, year in (("1", 2021), ("2", 2023)):
        text = factories.FoundingTextFactory(kind="statutes", version=version)
        signed.signatures.create(text=text, signed_on=date(year, 1, 1))
    compute_statuses(rows, required=["statutes"])
    assert [row.active_from for row in (signed, unsigned, waived)] == [date(2021, 1, 1), None, SINCE]
    assert unsigned.status == "admitted"


@pytest.mark.parametrize(
    ("status", "on", "words"),
    [
        ("resigned", SINCE, "aucune adhésion"),
        ("admitted", SINCE, "Enregistrer une signature"),
        ("active", date(2019, 12, 31), "commence le 01/01/2020"),
        ("suspended", SINCE, "Suspendu"),
        ("candidate", SINCE, "Candidat"),
    ],
)
def test_organisation_is_told_why_it_is_not_a_member(status, on, words):
    assert words in explain_not_member(create_membership(status).organisation, on)
