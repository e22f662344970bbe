"""Comparison of a person's record with their entry in the RPPS register."""

import re
from collections.abc import Mapping
from typing import Any

from association.records.names import normalize_for_search

#: Maps the register's titles, folded, to Person.Title values.
TITLE_BY_RPPS_LABEL = {
    "docteur": "dr",
    "professeur": "pr",
    "madame": "mme",
    "mademoiselle": "mme",
    "monsieur": "m",
}
WORD_PATTERN = re.compile(r"[^\W\d_]+")


def get_title_code(label: str) -> str:
    """Return the Person.Title value for a title from the register, or "" if it has none."""
    return TITLE_BY_RPPS_LABEL.get(normalize_for_search(label), "")


def capitalize_name(name: str) -> str:
    """Convert an upper-case name such as "LE GOFF" to "Le Goff". Missing accents are not restored."""
    return WORD_PATTERN.sub(lambda word: word[0].capitalize(), name) if name.isupper() else name


def get_register_differences(
    record: Mapping[str, Any], register: Mapping[str, Any]
) -> list[tuple[str, str, str]]:
    """Return a (label, value in the record, value in the register) tuple for each difference.

    Case and accents are ignored. The register lists one profession, so the record may have more.

    Args:
        record: "last_name" and "first_name" as strings, "professions" and "specialties" as {code: label}.
        register: The same keys, from the register.
    """
    rows = []
    for name, label in (("last_name", "Nom"), ("first_name", "Prénom")):
        if normalize_for_search(record[name]) != normalize_for_search(register[name]):
            rows.append((label, record[name], register[name]))
    if register["professions"].keys() - record["professions"].keys():
        rows.append(
            ("Profession", _join_labels(record["professions"]), _join_labels(register["professions"]))
        )
    if register["specialties"].keys() != record["specialties"].keys() and register["specialties"]:
        rows.append(
            ("Spécialités", _join_labels(record["specialties"]), _join_labels(register["specialties"]))
        )
    return rows


def _join_labels(labels: Mapping[str, str]) -> str:
    return ", ".join(labels.values()) or "Aucune"
