"""Tests that docs/accessibility.md, the default accessibility statement and the measurements agree."""

import re

import pytest
from django.conf import settings

from cms.site.pages.legal.accessibility import AUTOMATED_CHECKS, LAST_AUDIT, UNTESTED_ASPECTS

pytestmark = pytest.mark.lint

DOCUMENT = (settings.BASE_DIR / "docs" / "accessibility.md").read_text()


def get_section(title):
    return DOCUMENT.split(f"## {title}\n")[1].split("\n## ")[0]


def parse_table_rows(text):
    """Return the cells of each row of a Markdown table, without the header."""
    lines = [line for line in text.splitlines() if line.startswith("|")][2:]
    return [[cell.strip() for cell in line.strip("|").split(" | ")] for line in lines]


def test_doc_and_statement_list_same_checked_items():
    assert parse_table_rows(get_section("Automated checks")) == [
        [check.text_en, check.tool] for check in AUTOMATED_CHECKS
    ]


def test_doc_and_statement_list_same_unchecked_items():
    documented_items = re.findall(
        r"^- (.*?)(?=\n- |\n\n|\Z)", get_section("Not checked"), re.DOTALL | re.MULTILINE
    )
    assert [" ".join(line.split()) for line in documented_items] == [
        line.text_en for line in UNTESTED_ASPECTS
    ]


def test_tests_named_in_accessibility_doc_exist():
    for name in re.findall(
        r"`(?:tests/\w+/)?(test_\w+\.py)`", " ".join(check.tool for check in AUTOMATED_CHECKS)
    ):
        assert (settings.BASE_DIR / "tests" / "browser" / name).exists(), name


def test_statement_reports_worst_measured_result():
    measured = get_section("Lighthouse and W3C validator results")
    for expected_text in (
        f"{LAST_AUDIT.on}",
        f"Lighthouse {LAST_AUDIT.lighthouse}",
        f"vnu {LAST_AUDIT.validator}",
    ):
        assert expected_text in measured
    table = parse_table_rows(measured)
    scored = [row for row in table if row[1] != "–"]
    assert len(scored) == LAST_AUDIT.pages
    assert min(int(row[1]) for row in scored) == LAST_AUDIT.accessibility
    assert min(int(row[2]) for row in scored) == LAST_AUDIT.practices
    assert max(int(row[3]) for row in table) == LAST_AUDIT.errors
