"""Tests that docs/security.md answers each ASVS requirement once, and that the summaries agree with it."""

import re

import pytest
from django.conf import settings

pytestmark = pytest.mark.lint

DOCUMENT = (settings.BASE_DIR / "docs" / "security.md").read_text()
FRENCH_SUMMARY = (settings.BASE_DIR / "docs" / "securite-rssi.md").read_text()
#: The number of level 1 and 2 requirements in each chapter of ASVS 5.0.
REQUIREMENTS = [27, 11, 19, 10, 9, 35, 18, 7, 7, 29, 14, 9, 13, 9, 13, 16, 7]


def list_requirements(text, answer=""):
    """Return the numbers in the first column of the rows that have an answer, with their ranges expanded."""
    cells = re.findall(rf"^\| ([\d.,– ]+) \| {re.escape(answer)}", text, re.MULTILINE)
    return [
        f"{section}.{number}"
        for section, first, last in re.findall(r"(\d+\.\d+)\.(\d+)(?:–(\d+))?", " ".join(cells))
        for number in range(int(first), int(last or first) + 1)
    ]


MET, NOT_APPLICABLE, UNMET = (
    list_requirements(DOCUMENT, f"{answer} |") for answer in ("met", "n/a", "**not met**")
)
ANSWERED = MET + NOT_APPLICABLE + UNMET


def test_every_requirement_has_one_answer():
    assert len(set(ANSWERED)) == len(ANSWERED)
    chapters = [int(number.partition(".")[0]) for number in ANSWERED]
    assert [chapters.count(index + 1) for index in range(len(REQUIREMENTS))] == REQUIREMENTS


def test_totals_match_table():
    totals = r"\D+".join(str(len(numbers)) for numbers in (ANSWERED, MET, NOT_APPLICABLE, UNMET))
    assert re.search(totals, DOCUMENT)
    assert re.search(totals, FRENCH_SUMMARY)


def test_every_unmet_requirement_is_explained():
    section = DOCUMENT.split("## What is not met\n")[1].split("\n## ")[0]
    assert sorted(list_requirements(section)) == sorted(UNMET)
