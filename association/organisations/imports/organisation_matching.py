"""Matching of a spreadsheet line to an organisation, by its identifiers or else by its name and town."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from association.merging.services.lookups import resolve_merged_pk
from association.organisations.imports.widgets import OrganisationReferenceWidget, ReferenceOrNewWidget
from association.organisations.models import Organisation
from association.organisations.rules.name_words import normalise_organisation_name
from association.organisations.services.duplicates import build_features_from_input
from association.organisations.services.name_index import OrganisationNameIndex
from association.records.names import normalize_for_search
from cms.imports.formats import INFO, QUESTION, LineResult
from cms.imports.stored_answers import get_stored_answers

if TYPE_CHECKING:
    from cms.imports.columns import Column


#: Column name → model field for the identifiers of an organisation, most reliable first.
IDENTIFIER_FIELDS = {"reference": "pk", "finess": "finess", "siret": "siret", "rna": "rna"}
ORGANISATIONS_WITH_PARENT = Organisation.objects.select_related("parent")
#: The score at which the user is asked. A nearly identical name reaches it without a matching location.
MIN_SUGGESTION_SCORE = 40


class OrganisationMatcher:
    """A bulk lookup of the organisations that a set of lines refers to.

    Args:
        cells_list: The cleaned cells of each line.
        columns: Field name → Column of the spreadsheet. Matching by name requires a "city" column.
    """

    def __init__(self, cells_list: list[dict], columns: Mapping[str, Column]) -> None:
        self._headings = {
            name: column.column_name
            for name, column in columns.items()
            if name in (*IDENTIFIER_FIELDS, "organisation")
        }
        self._numbered = {}
        for key, field in IDENTIFIER_FIELDS.items():
            identifiers = {cells[key] for cells in cells_list if cells.get(key)}
            records = ORGANISATIONS_WITH_PARENT.filter(**{f"{field}__in": identifiers}) if identifiers else ()
            self._numbered[key] = {getattr(record, field): record for record in records}
        self._by_names = "city" in columns
        self._found = {}
        self._answers = {}
        if names := {_get_name_and_town(cells) for cells in cells_list if self._has_only_name(cells)}:
            self._find_names(names)

    def _has_only_name(self, cells: dict) -> bool:
        """Return whether a line must be matched by name, because it gives a name but no identifier."""
        return (
            self._by_names and bool(cells.get("organisation")) and not any(map(cells.get, IDENTIFIER_FIELDS))
        )

    def _find_names(self, names: set[tuple[str, str]]) -> None:
        """Resolve (name, town) pairs in bulk. A stored answer takes precedence over an exact name match."""
        self._known = OrganisationNameIndex()
        self._answers = get_answered_organisations(names)
        pks = {
            name_and_town: self._known.find_exact(
                build_features_from_input(name=name_and_town[0], city=name_and_town[1])
            )
            for name_and_town in names
        }
        pks |= self._answers
        records = ORGANISATIONS_WITH_PARENT.in_bulk(set(pks.values()) - {None})
        self._found = {name_and_town: records[pk] for name_and_town, pk in pks.items() if pk in records}

    def find(self, cells: dict, line_result: LineResult) -> Organisation | None:
        """Return the organisation of a line, or None after adding an error or a question to its result."""
        if self._has_only_name(cells):
            return self._find_by_name(*_get_name_and_town(cells), line_result)
        organisation = None
        for key in IDENTIFIER_FIELDS:
            if not cells.get(key):
                continue
            record = self._numbered[key].get(cells[key])
            if record is None:
                identifier = (
                    OrganisationReferenceWidget().render(cells[key]) if key == "reference" else cells[key]
                )
                line_result.add_error(
                    "Aucune organisation enregistrée ne porte ce numéro.", self._headings[key], identifier
                )
            elif organisation and organisation.pk != record.pk:
                line_result.add_error(
                    f"Ce numéro est celui d’une autre organisation : « {record} ».", self._headings[key]
                )
            organisation = organisation or record
        if not organisation and not line_result.has_error_in(self._headings.values()):
            line_result.add_error(
                "Indiquez l’organisation : son nom et sa commune, ou l’un de ses numéros.",
                self._headings["reference"],
            )
        return organisation

    def _find_by_name(self, name: str, town: str, line_result: LineResult) -> Organisation | None:
        label = ", ".join(filter(None, (name, town)))
        record = self._found.get((name, town))
        if record and (name, town) not in self._answers:
            if normalise_organisation_name(name) not in (
                normalise_organisation_name(record.name),
                normalise_organisation_name(record.display_name),
            ):
                line_result.add_message(INFO, f"Trouvée par son nom : « {label} ».")
            return record
        features = build_features_from_input(name=name, city=town)
        pks = self._known.find_similar(features, MIN_SUGGESTION_SCORE) or self._known.find_in_town(features)
        if record:
            pks = [record.pk, *(pk for pk in pks if pk != record.pk)]
        if pks:
            line_result.add_question(
                "Votre réponse est appliquée." if record else "De quelle organisation s’agit-il ?",
                self._headings["reference"],
                self._known.choices(pks),
                value=label,
                is_likely=bool(record),
                remember=get_organisation_answer_key(name, town),
                level=INFO if record else QUESTION,
            )
        else:
            line_result.add_error(
                "Aucune organisation enregistrée n’a ce nom : enregistrez-la d’abord, ou corrigez-le.",
                self._headings["organisation"],
                label,
            )
        return record


def _get_name_and_town(cells: dict) -> tuple[str, str]:
    return cells["organisation"], cells.get("city") or ""


def get_organisation_answer_key(name: str, town: str) -> str:
    """Return the key of a stored answer, such as « organisation:ch paimpol/paimpol ».

    A placeholder such as « ??? » has no key, because it stands for another organisation on each row.
    """
    return (
        f"organisation:{normalize_for_search(name)}/{normalize_for_search(town)}"
        if any(map(str.isalnum, name))
        else ""
    )


def get_answered_organisations(names: Iterable[tuple[str, str]]) -> dict[tuple[str, str], int]:
    """Return (name, town) → id of the organisation that a user chose for it, in this or an earlier import."""
    names_by_answer_key = {
        get_organisation_answer_key(*name_and_town): name_and_town for name_and_town in names
    }
    pks = {
        names_by_answer_key[answer_key]: ReferenceOrNewWidget().clean(answer)
        for answer_key, answer in get_stored_answers(names_by_answer_key).items()
    }
    existing = {0, *Organisation.objects.filter(pk__in=pks.values()).values_list("pk", flat=True)}
    # An organisation that has since been merged is replaced with the one that absorbed it.
    pks = {
        name_and_town: pk if pk in existing else resolve_merged_pk(Organisation, pk)
        for name_and_town, pk in pks.items()
    }
    return {name_and_town: pk for name_and_town, pk in pks.items() if pk}
