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
    if not figure["like_for_like"]:
        return ""
    now, before, _ = figure["like_for_like"]
    if now == figure["value"] and before == figure["before"]:
        return ""
    change = "stable" if figure["change"] == "stable" else f"soit {figure['change']}"
    return f"{now} contre {before}, {change}"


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
    for figure in chapter["figures"]:
        if figure in unknown:
            continue
        notes = (
            figure.get("base", figure["terms"]),  # An edition of version 1.0 has only the terms.
            "provisoire" if figure["provisional"] else "",
            f"cible : {figure['target']}" if figure["target"] else "",
        )
        if like_for_like := describe_like_for_like(figure):
            _, _, basis = figure["like_for_like"]
            mark = marks.setdefault(basis, f"({len(marks) + 1})")
            like_for_like += f" {mark}"
        rows.append(
            [
                figure["label"],
                _join(mark_partial(figure), *notes) if figure["value"] else UNKNOWN,
                mark_partial(figure, "before") or UNKNOWN,
                "non comparable" if like_for_like else figure["change"] or UNKNOWN,
                like_for_like,
            ]
        )
    sentences = []
    if sources:
        sentences.append(f"{agree(len(sources), 'Source', 'Sources')} : {' ; '.join(sources)}.")
    sentences += [f"{mark} {capfirst(basis)}." for basis, mark in marks.items()]
    if unknown:
        labels = " ; ".join(figure["label"] for figure in unknown)
        sentences.append(f"Non disponible : {labels}.")
    headings = ["Indicateur", str(year), str(year - 1), "Évolution"]
    if marks:
        headings.append(f"À périmètre égal, {year} contre {year - 1}")
    else:
        rows = [row[:-1] for row in rows]
    return {
        "title": chapter["title"],
        "headings": headings,
        "rows": rows,
        "display": "table",
        "note": " ".join(sentences),
    }


def _describe_coverage(figure: dict) -> tuple[str, str]:
    """Say what a figure covers in its year, with its source, and in the year before."""
    limit = figure["limit"]
    if not figure["value"]:
        now = UNKNOWN
    elif limit.lower() in figure["source"].lower():
        now = figure["source"]
    else:
        now = _join(capfirst(limit), figure["source"])

    if not figure["before"]:
        before = UNKNOWN
    elif figure["limit_before"] == limit:
        before = "Identique"
    else:
        before = capfirst(figure["limit_before"]) or "Complet"
    return now, before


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


def _join(*lines: str) -> str:
    return "\n".join(filter(None, lines))


def _make_key_figures(figures: list[dict]) -> Block:
    rows = []
    for figure in figures:
        notes = []
        if figure["provisional"]:
            notes.append("provisoire")
        if like_for_like := describe_like_for_like(figure):
            notes.append(f"à périmètre égal : {like_for_like}")
        elif figure["compared"]:
            notes.append(f"{figure['change']} en un an")
        rows.append((mark_partial(figure), figure["label"], ", ".join(notes)))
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
    elif rows and kind in ("table", "chapter_table"):
        yield Block("table", rows=[table["headings"], *rows])
    elif rows:
        yield Block(kind, rows=rows, outlines=outlines if kind == "map" else {})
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


def _make_closing_blocks(content: dict, approval: str) -> Iterator[Block]:
    """Yield the list of the attached documents and, for a report, its approval and signatures."""
    attached = [
        (annex["title"], "à télécharger sur le site, avec ce rapport") for annex in content["annexes"]
    ]
    if attached:
        yield Block("heading", "Documents joints")
        yield Block("named_items", rows=attached)
    if content["is_report"]:
        signatures = [
            ("La présidence", content["president"], "Date et signature"),
            ("La direction", "", "Date et signature"),
        ]
        line_to_fill = f"{'…' * 16}, le {'…' * 8}"
        yield Block("heading", "Approbation et signatures")
        yield Block("text", f"{approval}." if approval else line_to_fill, "Rapport approuvé par :")
        yield Block("signatures", rows=signatures)


def _make_annex_blocks(content: dict, outlines: dict[str, list]) -> Iterator[Block]:
    yield Block("heading", "Annexe 1 : tableaux")
    yield Block("note", LEGEND)
    for chapter in content["chapters"]:
        for table in (get_figure_table(chapter, content["year"]), *chapter["tables"]):
            if table["display"] == "table" and (table["rows"] or table["note"]):
                yield from _make_table_blocks(table, outlines)
    definitions = [
        (figure["label"], figure["definition"])
        for figure in get_figures_by_code(content).values()
        if figure["value"] or figure["before"]
    ]
    if definitions:
        yield Block("heading", "Annexe 2 : définitions")
        yield Block("table", rows=[("Indicateur", "Définition"), *definitions])


def build_document(content: dict, reference: str, approval: str = "") -> BlockDocument:
    """Lay out an edition's content, for cms.documents to write as PDF or Word.

    Args:
        reference: The version label to print, such as "Version 2" or "Brouillon".
        approval: The approving body and date. Without it, a line is left to fill in by hand.
    """
    outlines = {department.name: get_department_rings(department) for department in network_departments()}
    chapters = content["chapters"]
    year = content["year"]
    blocks: list[Block] = []
    for chapter in chapters:
        if chapter["key"] == Topic.FOREWORD:
            blocks += _make_chapter_blocks(chapter, outlines)
    if blocks and content["president"]:
        blocks.append(Block("text", lead=f"{content['president']}, présidence du réseau"))
    if content["headlines"]:
        blocks += [
            Block("page_break"),
            Block("heading", f"{year} en chiffres"),
            _make_key_figures(content["headlines"]),
        ]
    coverage = get_coverage_table(content)
    footnote = ""
    if coverage["rows"]:
        blocks += _make_table_blocks(coverage, outlines)
        footnote = "* Chiffre partiel : voir le tableau « Ce que couvrent les chiffres partiels »."
    for chapter in chapters:
        if chapter["key"] != Topic.FOREWORD:
            blocks += _make_chapter_blocks(chapter, outlines)
    blocks += _make_closing_blocks(content, approval)
    blocks += _make_annex_blocks(content, outlines)
    note = f"{reference}. Chiffres de {year}, calculés le {content['read_on']}. {content['basis']}"
    network = NetworkSettings.current()
    own_logo = get_logo_png(network)
    logo = own_logo or Path(settings.BASE_DIR, "static/img/logo.svg").read_bytes()
    cover = Cover(note, logo, outlines, footnote, logo_has_name=bool(own_logo) and network.logo_has_name)
    return BlockDocument(content["title"], reference, blocks, cover)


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
            figure["target"],
            figure["provisional"],
            figure["source"],
            figure["definition"],
            figure["version"],
            figure["terms"],
            figure["compared"],
        ]
        for figure in get_figures_by_code(content).values()
    ]
