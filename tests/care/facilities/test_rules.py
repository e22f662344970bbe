"""What each licence allows a facility to treat."""

import pytest

from care.facilities.rules import AgeGroup, Organ, Treatment, get_licensed_treatments, is_matching_licence


@pytest.mark.parametrize(
    ("code", "asked", "expected"),
    [
        ("ME030", {"treatment": Treatment.SURGERY, "organ": Organ.BREAST}, True),
        ("2007-sein", {"organ": Organ.BREAST}, True),
        ("PTS05", {"organ": Organ.PANCREAS}, True),
        ("PTS05", {"organ": Organ.DIGESTIVE}, True),
        ("PTS05", {"organ": Organ.LIVER}, False),
        ("ME025", {"organ": Organ.PANCREAS}, False),
        ("ME032", {"organ": Organ.RECTUM}, False),
        ("2007-digestif", {"organ": Organ.STOMACH}, False),
        ("PTS08", {"organ": Organ.OVARY}, True),
        ("ME036", {"organ": Organ.OVARY}, False),
        ("ME031", {"organ": Organ.BREAST}, False),
        ("ME042", {"organ": Organ.BREAST}, False),
        ("ME042", {"treatment": Treatment.DRUGS, "organ": Organ.BREAST}, True),
        ("ME030", {"age": AgeGroup.CHILDREN}, False),
        ("ME037", {"age": AgeGroup.CHILDREN, "organ": Organ.DIGESTIVE}, True),
        ("ME044", {"age": AgeGroup.ADULTS}, False),
        ("ME040", {"age": AgeGroup.ADULTS, "treatment": Treatment.RADIOTHERAPY}, True),
        ("ME044", {"age": AgeGroup.CHILDREN}, True),
        ("ME044", {"age": AgeGroup.CHILDREN, "organ": Organ.LIVER}, False),
        ("ME044", {"age": AgeGroup.CHILDREN, "organ": Organ.LIVER, "treatment": Treatment.DRUGS}, True),
        ("ME044", {}, True),
    ],
)
def test_licences_match_care_queries(code, asked, expected):
    assert is_matching_licence(code, **asked) is expected


def test_licences_give_their_treatments_in_order():
    assert get_licensed_treatments(["ME042", "ME030", "inconnu"]) == [Treatment.SURGERY, Treatment.DRUGS]
