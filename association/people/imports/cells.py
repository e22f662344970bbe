"""The import widget for cells that hold a person's reference."""

import re

from cms.imports.widgets import CellWidget

PERSON_REFERENCE_PATTERN = re.compile(r"P0*([1-9]\d{0,9})(?:\s*[–-].*)?", re.IGNORECASE)


class PersonReference(CellWidget):
    """A widget that reads a reference such as P00012 as a primary key, ignoring any text after a dash."""

    is_essential = True

    def __init__(self, subject_label: str = "La référence d’une personne") -> None:
        """Store `subject_label`, the French name of the cell with which the error message starts."""
        super().__init__()
        self.subject_label = subject_label

    def clean(self, value, row=None, **kwargs):
        if not value:
            return None
        if not (match := PERSON_REFERENCE_PATTERN.fullmatch(value)):
            raise ValueError(f"{self.subject_label} s’écrit P suivi du numéro : P00012.")
        return int(match[1])

    def render(self, value, obj=None, **kwargs):
        return f"P{value:05d}" if value else ""
