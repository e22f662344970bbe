"""Blocks for key figures and for tables."""

import re
from functools import lru_cache

from django import forms
from django.template.loader import render_to_string
from django.utils.safestring import SafeString, mark_safe
from wagtail import blocks
from wagtail.admin.compare import BlockComparison, diff_text

from cms.core.rich_text import html_to_text
from cms.site.pages import rules, tables
from cms.site.pages.blocks.groups import FIGURES_BLOCK_GROUP
from cms.site.pages.blocks.links import make_block_error
from cms.site.pages.rules import MAX_TABLE_COLUMNS, MAX_TABLE_ROWS
from cms.site.pages.templatetags.typography import typographic

PASTE_HELP = (
    "Copiez les cellules dans votre tableur et collez-les ici (ou séparez-les par des points-virgules)."
)


class KeyFigureBlock(blocks.StructBlock):
    value = blocks.CharBlock(label="chiffre", max_length=16, help_text="« 180 », « 91 % », « 12 438 »…")
    label = blocks.CharBlock(label="libellé", max_length=90)

    class Meta:
        label = "Chiffre"


class KeyFiguresBlock(blocks.StructBlock):
    figures = blocks.ListBlock(KeyFigureBlock(), label="chiffres", min_num=1, max_num=6)
    source = blocks.CharBlock(label="source et date", required=False, max_length=160)

    class Meta:
        label = "Chiffres clés"
        icon = "decimal"
        group = FIGURES_BLOCK_GROUP
        template = "cms/site/pages/blocks/figures.html"
        description = "De un à six chiffres à retenir, avec leur source."
        preview_value = {
            "figures": [
                {"value": "49 120", "label": "fiches de concertation en 2015"},
                {"value": "103", "label": "réunions de concertation"},
                {"value": "91 %", "label": "d’entre elles sur le dossier partagé"},
            ],
            "source": "Oncomip, présentation publique, 2016",
        }


def clean_pasted_table(text: str, field: str) -> list[list[str]]:
    """Parse a pasted table and return its rows, header included.

    Args:
        field: The name of the child block that shows the error.

    Raises:
        StructBlockValidationError: The table is smaller than 2 by 2, or has too many rows or columns.
    """
    rows = rules.parse_table(text)
    if len(rows) < 2 or len(rows[0]) < 2:
        raise make_block_error(**{field: "Il faut au moins deux lignes et deux colonnes, titres compris."})
    if len(rows) > MAX_TABLE_ROWS or len(rows[0]) > MAX_TABLE_COLUMNS:
        raise make_block_error(
            **{
                field: f"Pas plus de {MAX_TABLE_ROWS} lignes et {MAX_TABLE_COLUMNS} colonnes : "
                "au-delà, joignez un document."
            }
        )
    return rows


class GridComparison(BlockComparison):
    """The comparison of two revisions of a table, with a line for each row."""

    def htmlvalue(self, val):
        return self._compare(val, val)

    def htmldiff(self):
        return self._compare(self.val_a, self.val_b)

    def _compare(self, *values: str | None) -> str:
        diff = diff_text(*(tables.table_to_text(value or "", " | ") for value in values))
        return mark_safe(diff.to_html().replace("\n", "<br>"))  # noqa: S308


class GridBlock(blocks.FieldBlock):
    """The cells of a table, as HTML. static/cms/site/pages/table-grid.js turns its field into a grid."""

    def __init__(self, **kwargs):
        self.field = forms.CharField(widget=forms.Textarea(attrs={"data-controller": "table-grid"}))
        super().__init__(**kwargs)

    def value_for_form(self, value):
        return tables.clean_table(value or "")

    value_from_form = value_for_form

    def get_searchable_content(self, value):
        return [html_to_text(tables.clean_table(value or ""))]

    def get_comparison_class(self):
        return GridComparison


THOUSANDS_SPACE_PATTERN = re.compile(r"(?<=\d) (?=\d{3}\b)")
UNIT_SPACE_PATTERN = re.compile(r"(?<=\d) (?=(?:[mµμnk]?g|[mdc]?[lL]|[mµμ]?mol|c?Gy|M?UI|G|[cm]m)\b)")


def _format_cell_text(text: str) -> str:
    """Apply French typography, and keep a dose on one line even in a narrow column."""
    text = THOUSANDS_SPACE_PATTERN.sub("\u202f", typographic(text, autoescape=False))
    return UNIT_SPACE_PATTERN.sub("\u00a0", text)


class TableBlock(blocks.StructBlock):
    caption = blocks.CharBlock(label="titre du tableau", required=False, max_length=500)
    cells = GridBlock(label="données")
    row_titles = blocks.BooleanBlock(
        label="la première colonne contient les titres des lignes", required=False, default=True
    )
    source = blocks.CharBlock(label="source", required=False, max_length=160)

    class Meta:
        label = "Tableau"
        label_format = "{caption}"  # Without a caption, the editor would quote the HTML of the cells.
        icon = "table"
        group = FIGURES_BLOCK_GROUP
        template = "cms/site/pages/blocks/table.html"
        description = "Un tableau à saisir, ou à coller depuis Word ou un tableur."
        preview_value = {
            "caption": "Adhérents et sièges par collège",
            "cells": "Collège\tAdhérents\tSièges\nÉtablissements autorisés\t47\t24\nUsagers\t22\t6",
            "row_titles": True,
            "source": "",
        }

    def clean(self, value):
        value = super().clean(value)
        rows = tables.read_table(value["cells"]).rows
        if len(rows) > tables.MAX_ROWS or tables.get_width(rows) > tables.MAX_COLUMNS:
            raise make_block_error(
                cells=f"Pas plus de {tables.MAX_ROWS} lignes et {tables.MAX_COLUMNS} colonnes : "
                "au-delà, joignez un document."
            )
        return value

    def get_api_representation(self, value, context=None):
        """Give the cells both as tab-separated text and as HTML, which alone has merged cells and links."""
        return super().get_api_representation(value, context) | {
            "cells": tables.table_to_text(value["cells"] or "", "\t"),
            "html": tables.clean_table(value["cells"] or ""),
        }

    def render(self, value, context=None) -> SafeString:
        return _render_table(value["caption"], value["cells"], value["row_titles"], value["source"])

    def get_context(self, value, parent_context=None):
        table = tables.read_table(value["cells"] or "", _format_cell_text)
        cells = [cell for row in table.body for cell in row if cell.html and cell.colspan == 1]
        text_columns = {cell.column for cell in cells if rules.parse_number(cell.html) is None}
        head_length = 0
        for row in table.head:
            head_length += max((len(cell.html) for cell in row), default=0)
        has_merged_cells = any(cell.colspan > 1 or cell.rowspan > 1 for row in table.rows for cell in row)
        return super().get_context(value, parent_context) | {
            "head": table.head,
            # On a telephone, a tall header that stayed in place would hide every row.
            "has_short_head": head_length < 150,
            "body": table.body,
            "numeric_columns": {cell.column for cell in cells} - text_columns,
            "has_merged_cells": has_merged_cells,
        }


@lru_cache(maxsize=512)
def _render_table(caption: str, cells: str, row_titles: bool, source: str) -> SafeString:
    """Return the HTML of a table. It depends only on what was typed, so it outlives the page cache."""
    block = TableBlock()
    value = {"caption": caption, "cells": cells, "row_titles": row_titles, "source": source}
    return render_to_string(block.meta.template, block.get_context(value))
