"""Tests of what a drug sheet needs before it is published."""

from datetime import date

from knowledge.drugs.rules import check_publishable

TODAY = date(2026, 3, 2)
TOMORROW = date(2026, 3, 3)
COMPLETE = {
    "drug": True,
    "text": True,
    "phones": ["", "0561000000"],
    "validator": "Groupe pharmacie",
    "validated_on": TODAY,
    "review_due": TOMORROW,
    "on": TODAY,
}


def test_each_missing_value_is_an_error_of_its_own_field():
    for changes, fields in [
        ({}, set()),
        ({"drug": False}, {"drug"}),
        ({"text": False}, {"sections"}),
        ({"phones": [" "]}, {"contacts"}),
        ({"validator": " "}, {"validator"}),
        ({"validated_on": None}, {"validated_on"}),
        ({"on": date(2026, 3, 1)}, {"validated_on"}),
        ({"review_due": None}, {"review_due"}),
        ({"review_due": TODAY}, {"review_due"}),
        ({"on": TOMORROW}, set()),
    ]:
        assert set(check_publishable(**COMPLETE | changes)) == fields, changes
