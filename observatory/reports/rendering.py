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
from observatory.indicators.rules import NOT_COMPARABLE, SERIES_BREAK
from observatory.indicators.small_counts import MASKED_LABEL
from observatory.reports.rules import mark_partial

UNKNOWN = "–"
LIKE_FOR_LIKE_MARK = "**"
LIKE_FOR_LIKE_NOTE = (
    f"{LIKE_FOR_LIKE_MARK} Évolution à périmètre égal : quand deux totaux ne couvrent pas la même période ou "
    "les mêmes structures, elle compare ce que les deux années ont en commun. Si les totaux disent autre "
    "chose, la courbe trace les deux valeurs comparées."
)
CURVES_NOTE = (
    "L’échelle d’une courbe ne part pas toujours de zéro. En pointillés, la période, les structures ou la "
    "définition changent d’une année à l’autre : la pente ne mesure alors pas l’évolution."
)
LEGEND = (
    "Un tiret signale une valeur inconnue, ou deux années qui ne peuvent pas être comparées ; un astérisque, "
    "un chiffre partiel. « 8 sur 9 » remplace un pourcentage de base inférieure à 20."
)
MASKED_LEGEND = "« Masqué » : moins de cinq patients, ou un nombre qui permettrait de les retrouver."
BREAK_LEGEND = "« Rupture de série » : la définition de l’indicateur a changé."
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
    figures = [figure for chapter in content["chapters"] for figure in chapter["figures"]]
    figures += content["other_figures"]
    return {figure["code"]: figure for figure in figures}


def _describe_compared_values(figure: dict) -> str:
    """Return « 618 contre 603 », or "" if the change comes from the two yearly totals."""
    if not figure["like_for_like"]:
        return ""
    now, before, _ = figure["like_for_like"]
    if now == figure["value"] and before == figure["before"]:
        return ""
    return f"{now} contre {before}"


def describe_change(figure: dict) -> str:
    """Return « +2,5 % en un an », or « +2,5 %** (618 contre 603) » if the totals are not compared, or ""."""
    if compared := _describe_compared_values(figure):
        return f"{figure['change']}{LIKE_FOR_LIKE_MARK} ({compared})"
    return f"{figure['change']} en un an" if figure["compared"] else ""


def get_reading_notes(content: dict) -> list[str]:
    """Return the caveats that apply to an edition. They are printed once, after its key figures."""
    notes = []
    if any(map(_describe_compared_values, get_figures_by_code(content).values())):
        notes.append(LIKE_FOR_LIKE_NOTE)
    if any(table["display"] == "curves" for chapter in content["chapters"] for table in chapter["tables"]):
        notes.append(CURVES_NOTE)
    return notes


def build_legend(content: dict) -> str:
    """Return the legend of an edition. It explains « Masqué » and « Rupture de série » if they occur."""
    figures = get_figures_by_code(content).values()
    cells = [figure[name] for figure in figures for name in ("value", "before", "change")]
    for chapter in content["chapters"]:
        cells += [cell for table in chapter["tables"] for row in table["rows"] for cell in row]
    sentences = [LEGEND]
    if MASKED_LABEL in cells:
        sentences.append(MASKED_LEGEND)
    if SERIES_BREAK in cells:
        sentences.append(BREAK_LEGEND)
    return " ".join(sentences)


def _drop_column(headings: list[str], rows: list[list[str]], heading: str, blank: str) -> None:
    """Delete a column if all its cells are `blank`."""
    column = headings.index(heading)
    if all(row[column] == blank for row in rows):
        for row in (headings, *rows):
            del row[column]


def get_figure_table(chapter: dict, content: dict) -> dict:
    """Return the figures of a chapter as a table. The lines of a cell after the first are notes.

    Where the totals cover different periods or structures, the two values compared come between them and the
    change. What these cover is said once, under the table, and so is each source that get_coverage_table()
    does not give. A report's chapter `omits_unknown` figures and columns. A dashboard's names them.
    """
    year = content["year"]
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
            figure["base"],
            "provisoire" if figure["provisional"] else "",
            f"cible : {figure['target']}" if figure["target"] else "",
        )
        if compared := _describe_compared_values(figure):
            _, _, basis = figure["like_for_like"]
            mark = marks.setdefault(basis, f"({len(marks) + 1})")
            compared += f" {mark}"
        change = figure["change"]
        if change.startswith(NOT_COMPARABLE):
            change = ""
        rows.append(
            [
                figure["label"],
                _join(mark_partial(figure), *notes) if figure["value"] else UNKNOWN,
                mark_partial(figure, "before") or UNKNOWN,
                compared,
                change or UNKNOWN,
            ]
        )
    sentences = []
    if sources:
        sentences.append(f"{agree(len(sources), 'Source', 'Sources')} : {' ; '.join(sources)}.")
    sentences += [f"{mark} {capfirst(basis)}." for basis, mark in marks.items()]
    if unknown and not chapter.get("omits_unknown"):
        labels = " ; ".join(figure["label"] for figure in unknown)
        sentences.append(f"Non disponible : {labels}.")
    headings = ["Indicateur", str(year), str(year - 1), "Valeurs comparées", "Évolution"]
    _drop_column(headings, rows, "Valeurs comparées", blank="")
    if chapter.get("omits_unknown"):
        _drop_column(headings, rows, str(year - 1), blank=UNKNOWN)
        _drop_column(headings, rows, "Évolution", blank=UNKNOWN)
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


def get_key_figures(content: dict) -> list[tuple[str, str, str]]:
    """Return the value, the label and the note of each key figure of an edition."""
    rows = []
    for figure in content["headlines"]:
        notes = ["provisoire" if figure["provisional"] else "", describe_change(figure)]
        rows.append((mark_partial(figure), figure["label"], ", ".join(filter(None, notes))))
    return rows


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


def _make_chapter_blocks(chapter: dict, president: str, outlines: dict[str, list]) -> Iterator[Block]:
    """Yield a chapter without the tables that go to the annex. An empty chapter yields nothing."""
    tables = [table for table in chapter["tables"] if table["display"] != "table"]
    if highlights := [(item["title"], item["on"]) for item in chapter["highlights"]]:
        tables.append({"title": "Faits marquants", "rows": highlights, "display": "named_items", "note": ""})
    if chapter["text"] or tables:
        yield Block("rich_text", parts=html_to_parts(f"<h2>{escape(chapter['title'])}</h2>{chapter['text']}"))
    if chapter["key"] == Topic.FOREWORD and chapter["text"] and president:
        yield Block("text", lead=f"{president}, présidence du réseau")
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
    yield Block("page_break")
    yield Block("heading", "Annexe : tableaux")
    yield Block("note", content["legend"])
    for chapter in content["chapters"]:
        for table in (get_figure_table(chapter, content), *chapter["tables"]):
            if table["display"] == "table" and (table["rows"] or table["note"]):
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
    blocks: list[Block] = []
    # The key figures open the report, after the foreword if it comes first.
    opening_count = 1 if chapters and chapters[0]["key"] == Topic.FOREWORD else 0
    for chapter in chapters[:opening_count]:
        blocks += _make_chapter_blocks(chapter, content["president"], outlines)
    if content["headlines"]:
        blocks += [
            Block("page_break"),
            Block("heading", f"{year} en chiffres"),
            Block("key_figures", rows=get_key_figures(content)),
        ]
    blocks += [Block("note", note) for note in get_reading_notes(content)]
    coverage = get_coverage_table(content)
    footnote = ""
    if coverage["rows"]:
        blocks += _make_table_blocks(coverage, outlines)
        footnote = "* Chiffre partiel : voir le tableau « Ce que couvrent les chiffres partiels »."
    for chapter in chapters[opening_count:]:
        blocks += _make_chapter_blocks(chapter, content["president"], outlines)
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
