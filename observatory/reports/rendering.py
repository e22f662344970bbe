"""Rendering of an edition as a document or as spreadsheet rows."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

from django.conf import settings
from django.utils.html import escape, format_html
from django.utils.text import capfirst

from association.membership.directory.maps import get_department_rings
from association.organisations.territory import network_departments
from cms.documents.blocks import Block, BlockDocument, Cover
from cms.documents.html_parts import html_to_parts
from cms.site.pages.images.share_card import get_logo_png
from cms.site.pages.models import NetworkSettings
from observatory.indicators.models import Topic

UNKNOWN = "–"
LEGEND = (
    "Un tiret signale une valeur inconnue. « Masqué » : moins de cinq patients, ou un nombre qui permettrait "
    "de les retrouver. L’évolution d’une moyenne est calculée avant arrondi. « Non comparable » : les deux "
    "années ne couvrent pas la même période ou les mêmes structures, par exemple quand un registre a été "
    "ouvert en cours d’année. « Rupture de série » : la définition de l’indicateur a changé."
)
COLUMN_HEADINGS = [
    "Code",
    "Indicateur",
    "Année",
    "Valeur",
    "Unité",
    "Année précédente",
    "Évolution",
    "Cible",
    "Provisoire",
    "Source",
    "Définition",
    "Version",
    "Numérateur et dénominateur",
    "Valeurs comparées",
]


def get_figures_by_code(content: dict) -> dict[str, dict]:
    """Return the figures in an edition's content, by indicator code."""
    return {figure["code"]: figure for chapter in content["chapters"] for figure in chapter["figures"]}


def get_figure_table(chapter: dict, year: int) -> dict:
    """Return the figures of a chapter as a table. The lines of a cell after the first are notes.

    Where the totals cover different periods or structures, the two values compared are under the change. What
    they cover is said once, under the table, and so is a source that all the rows share.
    """
    rows, unknown = [], []
    marks: dict[str, str] = {}
    sources = [figure["source"] for figure in chapter["figures"] if figure["value"]]
    common_source = sources[0] if len(sources) > 1 and len(set(sources)) == 1 else ""
    for figure in chapter["figures"]:
        if not (figure["value"] or figure["before"]):
            unknown.append(figure["label"])
            continue
        notes = (
            figure["terms"],
            figure["provisional"] and "provisoire",
            figure["target"] and f"cible : {figure['target']}",
        )
        change = figure["change"] or UNKNOWN
        if figure["like_for_like"][:2] not in ([], [figure["value"], figure["before"]]):
            now, before, basis = figure["like_for_like"]
            mark = marks.setdefault(basis, f"({len(marks) + 1})")
            change = _join(change, f"{now} contre {before} {mark}")
        source = "" if common_source else figure["source"]
        rows.append(
            [
                _join(figure["label"], source if figure["value"] else "Non disponible"),
                _join(figure["value"], *notes) if figure["value"] else UNKNOWN,
                _join(figure["before"], figure["limit_before"]) if figure["before"] else UNKNOWN,
                change,
            ]
        )
    bases = [f"{mark} {capfirst(basis)}." for basis, mark in marks.items()]
    source_note = common_source and f"Source : {common_source}."
    note = _join(
        source_note, *bases, f"Non disponible : {' ; '.join(unknown)}." if unknown else "", separator=" "
    )
    headings = ["Indicateur", str(year), str(year - 1), "Évolution"]
    return {"title": chapter["title"], "headings": headings, "rows": rows, "display": "table", "note": note}


def add_html_bars(table: dict) -> dict:
    """Return a table for the web page, with a bar after each number if the PDF draws it as bars or a map."""
    if table["display"] not in ("bars", "map"):
        return table
    numbers = [int("0" + re.sub(r"\D", "", value)) for _, value in table["rows"]]
    bar = '{}<meter value="{}" max="{}" aria-hidden="true"></meter>'
    rows = [
        (label, format_html(bar, value, number, max(numbers)))
        for (label, value), number in zip(table["rows"], numbers, strict=True)
    ]
    return table | {"rows": rows}


def _join(*parts: str, separator: str = "\n") -> str:
    return separator.join(filter(None, parts))


def _make_key_figures(figures: list[dict]) -> Block:
    rows = [
        (
            figure["value"],
            figure["label"],
            _join(
                _join(figure["limit"], figure["provisional"] and "provisoire", separator=", "),
                figure["compared"] and f"{figure['change']} : {figure['compared']}",
            ),
        )
        for figure in figures
    ]
    return Block("key_figures", rows=rows)


def _make_table_blocks(table: dict, outlines: dict[str, list]) -> Iterator[Block]:
    kind, rows = table["display"], table["rows"]
    if kind in ("bars", "map"):
        yield Block(kind, table["title"], rows=rows, outlines=outlines if kind == "map" else {})
    else:
        yield Block("subheading", table["title"])
        if rows:
            yield Block(kind, rows=[table["headings"], *rows] if kind == "table" else rows)
    if table["note"]:
        yield Block("note", table["note"])


def _make_chapter_blocks(chapter: dict, outlines: dict[str, list]) -> Iterator[Block]:
    """Yield a chapter without its tables, which go to the annex. An empty chapter yields nothing."""
    tables = [table for table in chapter["tables"] if table["display"] != "table"]
    if highlights := [(item["title"], item["on"]) for item in chapter["highlights"]]:
        tables.append({"title": "Faits marquants", "rows": highlights, "display": "named_items", "note": ""})
    if chapter["text"] or tables:
        yield Block("rich_text", parts=html_to_parts(f"<h2>{escape(chapter['title'])}</h2>{chapter['text']}"))
    for table in tables:
        yield from _make_table_blocks(table, outlines)


def build_document(content: dict, reference: str, approval: str = "") -> BlockDocument:
    """Lay out an edition's content, for cms.documents to write as PDF or Word.

    Args:
        reference: The version label to print, such as "Version 2" or "Brouillon".
        approval: The approving body and date. Without it, a line is left to fill in by hand.
    """
    outlines = {department.name: get_department_rings(department) for department in network_departments()}
    chapters, year = content["chapters"], content["year"]
    blocks = [
        block
        for chapter in chapters
        if chapter["key"] == Topic.FOREWORD
        for block in _make_chapter_blocks(chapter, outlines)
    ]
    if blocks and content["president"]:
        blocks.append(Block("text", lead=f"{content['president']}, présidence du réseau"))
    if content["headlines"]:
        blocks += [
            Block("page_break"),
            Block("heading", f"{year} en chiffres"),
            _make_key_figures(content["headlines"]),
        ]
    blocks += [
        block
        for chapter in chapters
        if chapter["key"] != Topic.FOREWORD
        for block in _make_chapter_blocks(chapter, outlines)
    ]
    if content["is_report"]:
        signatures = [
            ("La présidence", content["president"], "Date et signature"),
            ("La direction", "", "Date et signature"),
        ]
        blocks += [
            Block("heading", "Approbation et signatures"),
            Block(
                "text", f"{approval}." if approval else f"{'…' * 16}, le {'…' * 8}", "Rapport approuvé par :"
            ),
            Block("signatures", rows=signatures),
            Block("page_break"),
        ]
    blocks += [Block("heading", "Annexe 1 : tableaux"), Block("note", LEGEND)]
    tables = [
        table for chapter in chapters for table in (get_figure_table(chapter, year), *chapter["tables"])
    ]
    blocks += [
        block
        for table in tables
        if (table["rows"] or table["note"]) and table["display"] == "table"
        for block in _make_table_blocks(table, outlines)
    ]
    if definitions := [
        (figure["label"], figure["definition"]) for figure in get_figures_by_code(content).values()
    ]:
        blocks += [
            Block("heading", "Annexe 2 : définitions"),
            Block("table", rows=[("Indicateur", "Définition"), *definitions]),
        ]
    if attached := [
        (annex["title"], "à télécharger sur le site, avec ce rapport") for annex in content["annexes"]
    ]:
        blocks += [Block("heading", "Documents joints"), Block("named_items", rows=attached)]
    note = f"{reference}. Chiffres de {year}, calculés le {content['read_on']}. {content['basis']}"
    logo = (
        get_logo_png(NetworkSettings.current()) or Path(settings.BASE_DIR, "static/img/logo.svg").read_bytes()
    )
    return BlockDocument(content["title"], reference, blocks, Cover(note, logo, outlines))


def get_figure_rows(content: dict) -> list[list]:
    """Return one spreadsheet row per figure, in the column order of COLUMN_HEADINGS."""
    return [
        [
            figure["code"],
            figure["label"],
            content["year"],
            figure["number"],
            figure["unit"],
            figure["before"],
            figure["change"],
        ]
        + [figure["target"], figure["provisional"], figure["source"], figure["definition"], figure["version"]]
        + [figure["terms"], figure["compared"]]
        for figure in get_figures_by_code(content).values()
    ]
