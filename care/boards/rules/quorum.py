"""The quorum of a tumour board: who must take part for its opinion to be valid.

It takes at least three doctors of different specialties (HAS, « Réunion de concertation pluridisciplinaire »,
2017). Outside haematology, these are a medical oncologist, a radiotherapist and a surgeon (INCa, organisation
of the RCP, December 2023). The specialties that each official code requires are in
care/reference/board_codes.csv.

A quorum is stored as a list of slots, each being [specialty, number of doctors, PRESENT or WRITTEN].
"""

import re
from collections.abc import Iterable, Sequence

from django.db.models import TextChoices
from django.utils.text import slugify

from cms.core.french import format_list

PRESENT = "present"
WRITTEN = "written"
MIN_SPECIALTIES = 3


class Specialty(TextChoices):
    ONCOLOGY = "oncologie", "oncologie médicale"
    RADIOTHERAPY = "radiotherapie", "radiothérapie"
    SURGERY = "chirurgie", "chirurgie"
    ORGAN = "organe", "spécialité d’organe"
    HAEMATOLOGY = "hematologie", "hématologie"
    RADIOLOGY = "radiologie", "radiologie"
    PATHOLOGY = "anapath", "anatomopathologie"
    NUCLEAR_MEDICINE = "nucleaire", "médecine nucléaire"
    BIOLOGY = "biologie", "biologie ou génétique"
    PAEDIATRICS = "pediatrie", "pédiatrie"
    GERIATRICS = "geriatrie", "gériatrie"
    SUPPORTIVE_CARE = "support", "douleur ou soins palliatifs"


def get_quorum_error(quorum: Iterable[Sequence[str | int]], required: Iterable[str]) -> str:
    """Return a French error message if a quorum is insufficient, otherwise an empty string.

    Args:
        required: The specialties in which a doctor must be present.
    """
    present = {specialty for specialty, _, mode in quorum if mode == PRESENT}
    if absent := [Specialty(code).label for code in required if code not in present]:
        return f"Le quorum doit compter un médecin présent en {format_list(absent)}."
    if len(present) < MIN_SPECIALTIES:
        return f"Le quorum doit compter des médecins présents de {MIN_SPECIALTIES} spécialités au moins."
    return ""


def format_quorum(quorum: Iterable[Sequence[str | int]]) -> str:
    """Format a quorum in French, such as « chirurgie (2), radiothérapie, radiologie (avis écrit) »."""
    labels = []
    for specialty, count, mode in quorum:
        label = str(Specialty(str(specialty)).label)
        if mode == WRITTEN:
            label += " (avis écrit)"
        elif int(count) > 1:
            label += f" ({count})"
        labels.append(label)
    return ", ".join(labels)


def clean_specialties(text: str) -> str:
    """Normalise a space-separated list of Specialty values.

    Raises:
        ValueError: A value is unknown. The message is in French.
    """
    if unknown := [word for word in text.split() if word not in Specialty.values]:
        raise ValueError(
            f"« {unknown[0]} » n’est pas une valeur autorisée. Valeurs possibles : "
            f"{', '.join(Specialty.values)}."
        )
    return " ".join(text.split())


def parse_quorum(text: str) -> list[list[str | int]]:
    """Parse a text in the format of format_quorum() into slots.

    Raises:
        ValueError: A specialty or its suffix is not recognised. The message is in French.
    """
    names = {slugify(name): member.value for member in Specialty for name in (member.label, member.value)}
    slots: dict[str, list[str | int]] = {}
    for part in filter(str.strip, re.split(r"[,;\n]", text)):
        name, _, suffix = part.partition("(")
        suffix = slugify(suffix)
        if slugify(name) not in names or suffix not in ("", "1", "2", "3", "avis-ecrit"):
            raise ValueError(
                f"« {part.strip()} » n’est pas reconnu. Valeurs possibles : "
                f"{', '.join(Specialty.labels)} ; suivies au besoin de (2), (3) ou (avis écrit)."
            )
        slots[names[slugify(name)]] = [1, WRITTEN] if suffix == "avis-ecrit" else [int(suffix or 1), PRESENT]
    return [[specialty, *slots[specialty]] for specialty in Specialty.values if specialty in slots]
