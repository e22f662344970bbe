"""The numbering and the hash chain of the register of decisions.

Each seal includes the previous one, so any change is detectable. This module uses only the standard library,
so that a copy of the register can be checked without the site.
"""

import hashlib
import json
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from itertools import count, islice


def get_next_minutes_number(given: Collection[int], earlier: int) -> int:
    """Return the number, within their year, of minutes approved now. Numbers follow the meeting dates.

    Args:
        given: The numbers already taken, which never change.
        earlier: How many earlier meetings still await a number. The first free numbers are reserved for them.
    """
    free = (number for number in count(1) if number not in given)
    return next(islice(free, earlier, None))


def compute_seal(record: Mapping, before: str) -> str:
    """Return the hexadecimal SHA-256 of a record and of the previous seal (`before`, "" for the first)."""
    text = json.dumps(record, sort_keys=True, ensure_ascii=False, separators=(",", ":"))
    return hashlib.sha256(f"{before}\n{text}".encode()).hexdigest()


def file_hash(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


@dataclass(frozen=True)
class ChainEntry:
    """A register entry to verify, read from the database or from a copy.

    Attributes:
        name: The label, such as « CA 2026-3 ».
        position: The position in the register, from 1 and without gaps.
        file: The PDF of the minutes, or None if it is missing.
    """

    name: str
    position: int
    record: Mapping
    seal: str
    file: bytes | None


@dataclass(frozen=True)
class ChainFailure:
    """The name of the first entry that fails verification, and the reason in French."""

    name: str
    reason: str


def find_first_chain_failure(links: Iterable[ChainEntry]) -> ChainFailure | None:
    """Verify the entries of one body, given in order, and return the first failure or None."""
    previous_seal = ""
    for expected, entry in enumerate(links, start=1):
        if entry.position != expected:
            return ChainFailure(entry.name, f"il manque l’inscription de rang {expected}, juste avant")
        if entry.seal != compute_seal(entry.record, previous_seal):
            return ChainFailure(
                entry.name, "son contenu, ou l’inscription précédente, a changé depuis le scellement"
            )
        if entry.file is None:
            return ChainFailure(entry.name, "son procès-verbal est introuvable")
        if file_hash(entry.file) != entry.record["minutes"]:
            return ChainFailure(entry.name, "le fichier du procès-verbal n’est pas celui qui a été scellé")
        previous_seal = entry.seal
    return None
