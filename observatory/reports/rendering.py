"""Rendering of an edition as a document or as spreadsheet rows."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Iterator
from pathlib import Path

from django.conf import settings
from django.utils.html import escape
from django.utils.text import capfirst

from association.membership.directory.maps import get_department_rings
from association.organisations.territory import network_departments
from cms.core.french import agree
from cms.documents.blocks import Block, BlockDocument, Cover, make_curves, make_picture
from cms.documents.html_parts import html_to_parts
from cms.site.pages.images.share_card import get_logo_png
from cms.site.pages.models import NetworkSettings
from observatory.indicators.models import Topic
from observatory.reports.rules import mark_partial

UNKNOWN = "–"
LEGEND = (
    "Un tiret signale une valeur inconnue, un astérisque un chiffre partiel. « 8 sur 9 » remplace un "
    "pourcentage de base inférieure à 20. « Masqué » : moins de cinq patients, ou un nombre qui permettrait "
    "de les retrouver. « Non comparable » : les deux totaux ne couvrent pas la même période ou les mêmes "
    "structures. La colonne « À périmètre égal » compare alors ce que les deux années ont en commun. "
    "« Rupture de série » : la définition de l’indicateur a changé."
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


def describe_like_for_like(figure: dict) -> str:
    """Return « 618 contre 603, soit +2,5 % », or "" if the change comes from the two yearly totals."""
    return (
        " contre ".join(figure["like_for_like"][:2])
        + (", stable" if figure["change"] == "stable" else f", soit {figure['change']}")
        if figure["like_for_like"][:2] not in ([], [figure["value"], figure["before"]])
        else ""
    )


def get_figure_table(chapter: dict, year: int) -> dict:
    """Return the figures of a chapter as a table. The lines of a cell after the first are notes.

    Where the totals cover different periods or structures, the change is not beside them but in a column of
    its own, with the two values compared. What these cover is said once, under the table, and so is each
    source that get_coverage_table() does not give.
    """
    rows = []
    unknown = [item for item in chapter["figures"] if not (item["value"] or item["before"])]
    marks: dict[str, str] = {}
    sources = dict.fromkeys(
        item["source"] for item in chapter["figures"] if item["value"] and not item["limit"]
    )
    for figure in (item for item in chapter["figures"] if item not in unknown):
        notes = (
            figure.get("base", figure["terms"]),  # An edition of version 1.0 has only the terms.
            figure["provisional"] and "provisoire",
            figure["target"] and f"cible : {figure['target']}",
        )
        if like_for_like := describe_like_for_like(figure):
            like_for_like += " " + marks.setdefault(figure["like_for_like"][2], f"({len(marks) + 1})")
        rows.append(
            [
                figure["label"],
                _join(mark_partial(figure), *notes) if figure["value"] else UNKNOWN,
                mark_partial(figure, "before") or UNKNOWN,
                "non comparable" if like_for_like else figure["change"] or UNKNOWN,
                like_for_like,
            ]
        )
    note = _join(
        f"{agree(len(sources), 'Source', 'Sources')} : {' ; '.join(sources)}." if sources else "",
        *(f"{mark} {capfirst(basis)}." for basis, mark in marks.items()),
        f"Non disponible : {' ; '.join(item['label'] for item in unknown)}." if unknown else "",
        separator=" ",
    )
    return {
        "title": chapter["title"],
        "headings": ["Indicateur", str(year), str(year - 1), "Évolution"]
        + [f"À périmètre égal, {year} contre {year - 1}"] * bool(marks),
        "rows": rows if marks else [row[:-1] for row in rows],
        "display": "table",
        "note": note,
    }


def _describe_coverage(figure: dict) -> tuple[str, str]:
    """Say what a figure covers in its year, with its source, and in the year before."""
    limit = figure["limit"]
    before = figure["limit_before"]
    now = _join("" if limit.lower() in figure["source"].lower() else capfirst(limit), figure["source"])
    return (
        now if figure["value"] else UNKNOWN,
        ("Identique" if before == limit else capfirst(before) or "Complet") if figure["before"] else UNKNOWN,
    )


def get_coverage_table(content: dict) -> dict:
    """Return the one table that says what partial figures cover. Those that cover the same share a row."""
    labels: dict[tuple[str, str], list[str]] = {}
    for figure in get_figures_by_code(content).values():
        if "*" in mark_partial(figure) + mark_partial(figure, "before"):
            labels.setdefault(_describe_coverage(figure), []).append(figure["label"])
    return {
        "title": "* Ce que couvrent les chiffres partiels",
        "headings": ["Chiffres", f"En {content['year']}", f"En {content['year'] - 1}"],
        "rows": [[" ; ".join(names), *coverage] for coverage, names in labels.items()],
        "display": "chapter_table",
        "note": "",
    }


def _join(*parts: str, separator: str = "\n") -> str:
    return separator.join(filter(None, parts))


def _make_key_figures(figures: list[dict]) -> Block:
    rows = [
        (
            mark_partial(figure),
            figure["label"],
            _join(
                figure["provisional"] and "provisoire",
                f"à périmètre égal : {describe_like_for_like(figure)}"
                if describe_like_for_like(figure)
                else figure["compared"] and f"{figure['change']} en un an",
                separator=", ",
            ),
        )
        for figure in figures
    ]
    return Block("key_figures", rows=rows)


def _make_table_blocks(table: dict, outlines: dict[str, list]) -> Iterator[Block]:
    kind = table["display"]
    rows = table["rows"]
    if table["title"]:
        yield Block("subheading", table["title"])
    if kind == "picture":
        yield make_picture(b64decode(table["jpeg"]), float(table["ratio"]), table["alt"])
    elif kind == "curves":
        yield from make_curves(table["curves"])
    elif rows:
        is_table = kind in ("table", "chapter_table")
        yield (
            Block("table", rows=[table["headings"], *rows])
            if is_table
            else Block(kind, rows=rows, outlines=outlines if kind == "map" else {})
        )
    if table["note"]:
        yield Block("note", table["note"])


def _make_chapter_blocks(chapter: dict, outlines: dict[str, list]) -> Iterator[Block]:
    """Yield a chapter without the tables that go to the annex. An empty chapter yields nothing."""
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
    chapters = content["chapters"]
    year = content["year"]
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
    if (coverage := get_coverage_table(content))["rows"]:
        blocks += _make_table_blocks(coverage, outlines)
    blocks += [
        block
        for chapter in chapters
        if chapter["key"] != Topic.FOREWORD
        for block in _make_chapter_blocks(chapter, outlines)
    ]
    if attached := [
        (annex["title"], "à télécharger sur le site, avec ce rapport") for annex in content["annexes"]
    ]:
        blocks += [Block("heading", "Documents joints"), Block("named_items", rows=attached)]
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
        (figure["label"], figure["definition"])
        for figure in get_figures_by_code(content).values()
        if figure["value"] or figure["before"]
    ]:
        blocks += [
            Block("heading", "Annexe 2 : définitions"),
            Block("table", rows=[("Indicateur", "Définition"), *definitions]),
        ]
    note = f"{reference}. Chiffres de {year}, calculés le {content['read_on']}. {content['basis']}"
    logo = (
        get_logo_png(NetworkSettings.current()) or Path(settings.BASE_DIR, "static/img/logo.svg").read_bytes()
    )
    return BlockDocument(
        content["title"],
        reference,
        blocks,
        Cover(
            note,
            logo,
            outlines,
            "* Chiffre partiel : voir le tableau « Ce que couvrent les chiffres partiels »."
            if coverage["rows"]
            else "",
        ),
    )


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
