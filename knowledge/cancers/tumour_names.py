"""The names of the tumours and organs of each tumour site (see reference/README.md)."""

import csv
from collections import defaultdict
from functools import cache
from pathlib import Path

TUMOUR_NAMES_PATH = Path(__file__).parent / "reference" / "tumour_names.csv"


@cache
def get_tumour_names() -> dict[str, list[str]]:
    """Return the words by code of tumour site. The default themes have the same codes as their slugs."""
    names = defaultdict(list)
    with TUMOUR_NAMES_PATH.open(encoding="utf-8", newline="") as file:
        for row in csv.DictReader(file, delimiter=";"):
            names[row["tumour_site"]].append(row["word"])
    return dict(names)
