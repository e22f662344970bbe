"""A block that draws a chart from pasted data, always together with its data table."""

from wagtail import blocks

from cms.site.pages import rules
from cms.site.pages.blocks.figures import PASTE_HELP, clean_pasted_table
from cms.site.pages.blocks.groups import FIGURES_BLOCK_GROUP
from cms.site.pages.blocks.links import make_block_error

MAX_BARS = 15
MAX_POINTS = 40
MAX_CHART_LINES = 4


class ChartBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre du graphique", max_length=160)
    kind = blocks.ChoiceBlock(
        label="type de graphique",
        choices=[("bars", "Barres : comparer"), ("lines", "Courbes : évolution dans le temps")],
        default="bars",
    )
    cells = blocks.TextBlock(
        label="chiffres",
        rows=8,
        help_text=f"{PASTE_HELP} La première ligne contient les titres, la première colonne les libellés.",
    )
    source = blocks.CharBlock(label="source et date", required=False, max_length=160)

    class Meta:
        label = "Graphique"
        icon = "order-up"
        group = FIGURES_BLOCK_GROUP
        template = "cms/site/pages/blocks/chart.html"
        description = "Des barres ou des courbes, avec le tableau de leurs chiffres."
        preview_value = {
            "title": "Fiches de réunion de concertation par an",
            "kind": "lines",
            "cells": "Année\tFiches\n2006\t6559\n2009\t23777\n2012\t35004\n2015\t49120",
            "source": "Oncomip, 2016",
        }

    def clean(self, value):
        value = super().clean(value)
        if not value["cells"].strip():
            return value  # A draft may be empty. The required field blocks publication.
        rows = clean_pasted_table(value["cells"], "cells")
        invalid_cell = next(
            (cell for row in rows[1:] for cell in row[1:] if rules.parse_number(cell) is None), None
        )
        if invalid_cell is not None:
            raise make_block_error(
                cells=f"« {invalid_cell} » n’est pas un nombre." if invalid_cell else "Il manque un nombre."
            )
        if not all(row[0] for row in rows[1:]):
            raise make_block_error(cells="Chaque ligne doit avoir un libellé dans la première colonne.")
        if value["kind"] == "bars":
            self._clean_bars(rows)
        elif len(rows[0]) - 1 > MAX_CHART_LINES or len(rows) - 1 > MAX_POINTS:
            raise make_block_error(cells=f"Pas plus de {MAX_CHART_LINES} courbes de {MAX_POINTS} points.")
        elif len(rows) < 3:
            raise make_block_error(cells="Une courbe doit avoir au moins deux points.")
        return value

    def _clean_bars(self, rows: list[list[str]]) -> None:
        if len(rows[0]) != 2:
            raise make_block_error(
                cells="Un graphique à barres n’affiche qu’une série : gardez deux colonnes."
            )
        if len(rows) - 1 > MAX_BARS:
            raise make_block_error(cells=f"Pas plus de {MAX_BARS} barres.")
        if any(rules.parse_number(row[1]) < 0 for row in rows[1:]):
            raise make_block_error(
                cells="Un graphique à barres n’accepte pas les nombres négatifs : choisissez les courbes."
            )

    def get_context(self, value, parent_context=None):
        rows = rules.parse_table(value["cells"] or "")
        return super().get_context(value, parent_context) | {"rows": rows}
