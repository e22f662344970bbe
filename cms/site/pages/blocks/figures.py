"""Blocks for key figures and for tables pasted from a spreadsheet."""

from wagtail import blocks

from cms.site.pages import rules
from cms.site.pages.blocks.groups import FIGURES_BLOCK_GROUP
from cms.site.pages.blocks.links import make_block_error
from cms.site.pages.rules import MAX_TABLE_COLUMNS, MAX_TABLE_ROWS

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


class PastedTableBlock(blocks.StructBlock):
    caption = blocks.CharBlock(label="titre du tableau", max_length=160)
    cells = blocks.TextBlock(
        label="données", rows=8, help_text=f"{PASTE_HELP} La première ligne contient les titres."
    )
    row_titles = blocks.BooleanBlock(
        label="la première colonne contient les titres des lignes", required=False, default=True
    )
    source = blocks.CharBlock(label="source", required=False, max_length=160)

    class Meta:
        label = "Tableau"
        icon = "table"
        group = FIGURES_BLOCK_GROUP
        template = "cms/site/pages/blocks/table.html"
        description = "Un tableau collé depuis un tableur ; les nombres sont alignés automatiquement."
        preview_value = {
            "caption": "Adhérents et sièges par collège",
            "cells": "Collège\tAdhérents\tSièges\nÉtablissements autorisés\t47\t24\nUsagers\t22\t6",
            "row_titles": True,
            "source": "",
        }

    def clean(self, value):
        value = super().clean(value)
        if not value["cells"].strip():
            return value  # A draft may be empty. The required field blocks publication.
        rows = clean_pasted_table(value["cells"], "cells")
        if not all(rows[0]):
            raise make_block_error(
                cells="Chaque colonne doit avoir un titre : la première ligne a une cellule vide."
            )
        if value["row_titles"] and not all(row[0] for row in rows):
            raise make_block_error(cells="Chaque ligne doit avoir un titre dans la première colonne.")
        return value

    def get_context(self, value, parent_context=None):
        rows = rules.parse_table(value["cells"] or "") or [[]]
        numeric = rules.detect_numeric_columns(rows[1:]) or [False] * len(rows[0])
        return super().get_context(value, parent_context) | {
            "heads": list(zip(rows[0], numeric, strict=True)),
            "lines": [list(zip(row, numeric, strict=True)) for row in rows[1:]],
        }
