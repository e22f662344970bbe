"""The spreadsheet of indicators: import of definitions and targets, and export with the values of a year."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import TYPE_CHECKING

from django.core.exceptions import ValidationError
from django.db import transaction

from association.records.names import normalize_for_search
from cms.core.errors import BusinessRuleError
from cms.imports.bounded_reading import PUBLIC_UPLOAD_LIMITS
from cms.imports.file_validation import MAX_SMALL_FILE_TEXT_LENGTH, check_file
from cms.imports.reading import read_table
from observatory.indicators import services
from observatory.indicators.rules import RATIO_UNITS, Unit, round_value
from observatory.indicators.value_fields import NumberField, format_plain_number
from observatory.models import Definition, Indicator

if TYPE_CHECKING:
    from django.core.files.uploadedfile import UploadedFile

    from association.people.models import User
    from observatory.indicators.figures import YearlyFigures


GRID_COLUMNS = (
    "code",
    "libelle",
    "definition",
    "numerateur",
    "denominateur",
    "unite",
    "periodicite",
    "source",
    "cible",
)
VALUE_COLUMNS = ("annee", "valeur", "valeur_numerateur", "valeur_denominateur", "couverture", "provisoire")
UNIT_BY_CELL_VALUE = {
    "": Unit.COUNT,
    "n": Unit.COUNT,
    "nb": Unit.COUNT,
    "taux": Unit.PERCENT,
    "j": Unit.DAYS,
} | {unit.value: unit for unit in Unit}
MAX_GRID_ROWS = 300


def get_export_rows(figures: YearlyFigures) -> list[list]:
    """Return one row per indicator of the grid, or per indicator in use if none is in the grid."""
    chosen = [figure for figure in figures.all() if figure.indicator.in_grid] or figures.all()
    rows = []
    for figure in chosen:
        indicator = figure.indicator
        definition = figure.indicator.get_definition(figure.year) or Definition()
        number = None if figure.number is None else round_value(figure.number, indicator.unit)
        numerator, denominator = figure.reading.value or (None, None)
        rows.append(
            [
                indicator.code,
                indicator.label,
                definition.details,
                definition.numerator,
                definition.denominator,
                indicator.unit,
                "annuelle",
                definition.source,
                figure.target.number if figure.target else None,
                figure.year,
                number,
                numerator,
                denominator,
                figure.reading.coverage.text,
                figure.reading.provisional,
            ]
        )
    return rows


def parse_grid(file: UploadedFile) -> list[dict]:
    """Parse an uploaded grid into JSON-serialisable rows.

    Raises:
        BusinessRuleError: The file is invalid. The message names the first invalid row, if any.
    """
    content = file.read(2 * 1024 * 1024)
    kind = check_file(file.name, content, PUBLIC_UPLOAD_LIMITS).kind
    table = read_table(kind, content, limits=PUBLIC_UPLOAD_LIMITS, max_text=MAX_SMALL_FILE_TEXT_LENGTH)
    headings = set(map(normalize_for_search, table.headings))
    if not headings.issuperset({"code", "libelle"}) or len(table.lines) > MAX_GRID_ROWS:
        raise BusinessRuleError(
            f"Le fichier doit comporter au plus {MAX_GRID_ROWS} lignes et les colonnes suivantes : "
            f"{', '.join(GRID_COLUMNS)}."
        )
    rows_by_code = {}
    for line in table.lines:
        cells = dict.fromkeys(GRID_COLUMNS, "") | {
            normalize_for_search(name): text for name, text in line.cells.items()
        }
        try:
            row = _parse_row(cells)
        except ValidationError as error:
            raise BusinessRuleError(f"Ligne {line.number} : {' '.join(error.messages)}") from None
        if row["code"] in rows_by_code:
            raise BusinessRuleError(f"Ligne {line.number} : ce code est en double.")
        rows_by_code[row["code"]] = row
    return list(rows_by_code.values())


def _parse_row(cells: Mapping[str, str]) -> dict:
    code = re.sub(r"[^a-z0-9_.]+", "_", cells["code"].lower())
    unit = {"%": Unit.PERCENT, "€": Unit.EUROS}.get(cells["unite"]) or UNIT_BY_CELL_VALUE.get(
        normalize_for_search(cells["unite"])
    )
    if unit is None:
        raise ValidationError(f"l’unité doit être l’une des suivantes : {', '.join(Unit.values)}.")
    if unit in RATIO_UNITS and not cells["denominateur"]:
        raise ValidationError("il manque le dénominateur.")
    if Indicator.objects.filter(code=code).exclude(unit=unit).exists():
        raise ValidationError("ce code existe déjà dans une autre unité.")
    definition_fields = {
        "numerator": cells["numerateur"] or cells["libelle"],
        "denominator": cells["denominateur"],
        "details": cells["definition"],
        "source": cells["source"] or "Fichier importé",
    }
    Indicator(code=code, label=cells["libelle"], unit=unit).clean_fields()
    Definition(version=1, from_year=services.FIRST_YEAR, **definition_fields).clean_fields(
        exclude=["indicator"]
    )
    target = NumberField("").clean(cells["cible"].removesuffix("%"))
    return {
        "code": code,
        "label": cells["libelle"],
        "unit": str(unit),
        "definition_texts": definition_fields,
        "target": format_plain_number(target),
    }


def changes_definition(indicator: Indicator, row: dict, year: int) -> bool:
    definition = indicator.get_definition(year)
    return definition is None or any(
        getattr(definition, name) != text for name, text in row["definition_texts"].items()
    )


def preview_import(rows: Iterable[dict], year: int) -> list[list[str]]:
    """Return [code, label, description of the change] for each row."""
    indicators = Indicator.objects.prefetch_related("definitions").in_bulk(field_name="code")
    changes = []
    for row in rows:
        indicator = indicators.get(row["code"])
        description = "Nouvel indicateur, masqué sous 5 patients" if indicator is None else "Même définition"
        if indicator and changes_definition(indicator, row, year):
            description = f"Nouvelle définition dès {year}, avec rupture de série"
        if row["target"]:
            description += f" ; cible : {row['target']}"
        changes.append([row["code"], row["label"], description])
    return changes


@transaction.atomic
def import_grid(*, rows: Iterable[dict], year: int, user: User | None = None) -> None:
    """Create the indicators, definitions and targets of the rows returned by `parse_grid`."""
    for row in rows:
        defaults = {"label": row["label"], "unit": row["unit"], "counts_patients": row["unit"] != Unit.EUROS}
        indicator, _ = Indicator.objects.get_or_create(code=row["code"], defaults=defaults)
        Indicator.objects.filter(pk=indicator.pk).update(in_grid=True, in_use=True)
        if changes_definition(indicator, row, year):
            with suppress(BusinessRuleError):  # The form was submitted twice.
                services.add_definition(
                    indicator=indicator,
                    from_year=year,
                    user=user,
                    **row["definition_texts"],
                )
        if row["target"]:
            services.set_target(
                indicator=indicator, year=year, number=NumberField("").clean(row["target"]), user=user
            )
