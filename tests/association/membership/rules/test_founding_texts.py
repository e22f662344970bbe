"""Tests of what a membership is told that it lacks."""

from association.membership.rules import founding_texts as rules

STATUTES = rules.SIGNED_TEXT_LABELS["statutes"]
CHARTER = rules.SIGNED_TEXT_LABELS["network_charter"]


def test_candidate_lacks_its_admission_and_only_a_future_member_lacks_texts():
    missing = [
        rules.get_missing_requirements(status, ["statutes"]) for status in ("candidate", "admitted", "active")
    ]
    assert missing == [[rules.ADMISSION_LABEL, STATUTES], [STATUTES], []]


def test_texts_that_the_network_does_not_require_are_left_out():
    labels = [rules.ADMISSION_LABEL, CHARTER, STATUTES]
    assert rules.filter_required_labels(labels, ["statutes"]) == [rules.ADMISSION_LABEL, STATUTES]


def test_signatory_may_be_unknown():
    assert rules.format_signatory("Anne Petit", "directrice") == "Anne Petit, directrice"
    assert rules.format_signatory("", "") == "signataire inconnu"
