"""The reading of figures from screens and exports. What is not where it should be raises `Unreadable`."""

import csv
import io
import re
import zipfile
from collections import defaultdict
from collections.abc import Iterable
from decimal import Decimal

from pypdf import PdfReader

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.pages import Page, get_text

Row = dict[str, str]
#: A number as a screen shows it, such as « -1 200,50 », once its spaces are plain.
NUMBER = r"-?\d{1,3}(?: \d{3})*(?:,\d+)?"


class Unreadable(Exception):
    """A screen or an export no longer shows a figure where the check reads it."""


def open_page(browser: Browser, url: str) -> Page:
    page = browser.get(url)
    if page.status != 200:
        raise Unreadable(f"{url} answers {page.status}.")
    return page


def read_export(browser: Browser, url: str, delimiter: str = ";") -> list[Row]:
    page = open_page(browser, url)
    if page.is_html:
        raise Unreadable(f"{url} is not a file.")
    return list(csv.DictReader(io.StringIO(page.content.decode("utf-8-sig")), delimiter=delimiter))


def read_table(page: Page, heading: str) -> list[list[str]]:
    """Return the cells of the table in the section whose heading starts with a text."""
    for section in page.main.iter("section"):
        if any(get_text(title).startswith(heading) for title in section.xpath("h3 | details/summary/h3")):
            return [[get_text(cell) for cell in row] for row in section.xpath(".//tbody/tr")]
    raise Unreadable(f"{page.url} has no section « {heading} ».")


def read_text(page: Page, pattern: str) -> str:
    """Return the first group of a pattern in the text of a page."""
    if found := re.search(pattern, page.text):
        return found[1]
    raise Unreadable(f"{page.url} does not say « {pattern} ».")


def read_number(page: Page, label: str) -> Decimal:
    """Return the number that follows a label, which is a pattern. « Rien » is zero."""
    return parse_number(read_text(page, rf"{label}(?: :)? ({NUMBER}|[Rr]ien)"))


def read_archive(page: Page) -> dict[str, bytes]:
    """Return the files of a ZIP, by path."""
    with zipfile.ZipFile(io.BytesIO(page.content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def read_pdf(content: bytes) -> str:
    return " ".join(" ".join(page.extract_text() for page in PdfReader(io.BytesIO(content)).pages).split())


def parse_number(text: str) -> Decimal:
    """Return the value of a cell, such as « 1 200,50 € ». A blank one is zero."""
    digits = "".join(text.removesuffix("€").split()).replace(",", ".")
    return Decimal() if digits.lower() in ("", "–", "rien") else Decimal(digits)


def add_up(rows: Iterable[Row], column: str) -> Decimal:
    return sum((parse_number(row[column]) for row in rows), Decimal())


def add_up_by(rows: Iterable[Row], key: str, column: str) -> dict[str, Decimal]:
    """Return the total of a column for each value of another."""
    totals: dict[str, Decimal] = defaultdict(Decimal)
    for row in rows:
        totals[row[key]] += parse_number(row[column])
    return dict(totals)
