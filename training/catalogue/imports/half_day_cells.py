"""The spreadsheet cell that lists the half-days of a session.

For example: « 12/03/2027 9:00-12:30 ; 13/03/2027 9:00-12:30 [salle : Hôpital ; commune : Rodez ; intervenants
: Anne Martin] ». The brackets hold the half-day's overrides: its own venue and trainers.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from datetime import date, time

from association.organisations.imports.widgets import DepartmentWidget
from cms.imports.widgets import (
    CellWidget,
    ChoiceCellWidget,
    DateCellWidget,
    TextCellWidget,
    split_cell_values,
)
from training.catalogue import rules
from training.catalogue.imports.cells import DATE_PATTERN, TIME_PATTERN, WholeNumber, parse_day, parse_time
from training.catalogue.models.venues import Venue

HALF_DAY_PATTERN = re.compile(
    rf"(?:(?:le\s+)?{DATE_PATTERN}\s*[,:]?\s+)?(?:de\s+)?{TIME_PATTERN}\s*(?:-|–|à)\s*{TIME_PATTERN}",
    re.IGNORECASE,
)

MODALITY_BY_LABEL = {
    "Présentiel": Venue.Modality.ON_SITE,
    "Distanciel": Venue.Modality.REMOTE,
    "Visioconférence": Venue.Modality.REMOTE,
    "Visio": Venue.Modality.REMOTE,
    "Hybride": Venue.Modality.HYBRID,
    "Mixte": Venue.Modality.HYBRID,
}


class NamesCellWidget(TextCellWidget):
    """A comma-separated list of people's names."""

    def clean(self, value, row=None, **kwargs):
        return [name for text in value.split(",") if (name := " ".join(text.split()))]

    def render(self, value, obj=None, **kwargs):
        return ", ".join(value)


def get_override_widgets() -> dict[str, tuple[str, CellWidget]]:
    """Return {half-day field: (French keyword in the cell, widget that parses its value)}."""
    return {
        "place": ("salle", TextCellWidget(160)),
        "address": ("adresse", TextCellWidget(300)),
        "city": ("commune", TextCellWidget(100)),
        "department": ("département", DepartmentWidget()),
        "room_seats": ("places", WholeNumber(1, 10_000)),
        "trainers": ("intervenants", NamesCellWidget()),
    }


class SlotOverrides:
    """The parser and formatter of the bracketed overrides of a half-day."""

    def __init__(self):
        self.widgets = get_override_widgets()
        self.modality = ChoiceCellWidget(Venue.Modality, synonyms=MODALITY_BY_LABEL)

    def clean(self, text: str) -> dict[str, object]:
        """Parse the text between brackets. Raise ValueError, with a French message, for an invalid value."""
        fields = {word: name for name, (word, _) in self.widgets.items()}
        overrides = {}
        for part in split_cell_values(text):
            word, colon, value = part.partition(":")
            if colon and (name := fields.get(word.strip().casefold())):
                overrides[name] = self.widgets[name][1].clean(value.strip())
            else:
                overrides["modality"] = self.modality.clean(part)
        if overrides.keys() - {"modality", "trainers"}:
            overrides.setdefault("modality", Venue.Modality.ON_SITE.value)
        return {name: value for name, value in overrides.items() if value}

    def render(self, overrides: Mapping[str, object]) -> str:
        pieces = [self.modality.render(overrides.get("modality", ""))]
        pieces += [
            f"{word} : {widget.render(overrides[name])}"
            for name, (word, widget) in self.widgets.items()
            if overrides.get(name)
        ]
        return " ; ".join(filter(None, pieces))


class HalfDays(CellWidget):
    """A list of half-days, cleaned to the format of stage_slot() and sorted chronologically.

    A half-day without a date takes that of the previous one: « 12/03/2027 9:00-12:30 ; 13:30-17:00 ».
    """

    def __init__(self):
        super().__init__()
        self.overrides = SlotOverrides()

    def clean(self, value, row=None, **kwargs):
        slots, day, overrides = [], None, re.findall(r"\[([^][]*)\]", value)
        value = re.sub(r"\[[^][]*\]", " []", value)
        for text in split_cell_values(re.sub(r"\s(?:/|et)\s", ";", value)):
            match = HALF_DAY_PATTERN.fullmatch(" ".join(text.removesuffix(" []").split()))
            if not match or not (match[1] or day):
                raise ValueError(
                    f"« {text[:60]} » n’est pas reconnu. Indiquez la date puis les horaires : "
                    "12/03/2027 9:00-12:30 ; 12/03/2027 13:30-17:00."
                )
            day = parse_day(match[1]) if match[1] else day
            slot = rules.Slot(day, parse_time(match[2], match[3]), parse_time(match[4], match[5]))
            slots.append((slot, self.overrides.clean(overrides.pop(0)) if text.endswith(" []") else {}))
        if error := rules.get_slots_error([slot for slot, _ in slots]):
            raise ValueError(error)
        slots.sort(key=lambda pair: pair[0])
        return [stage_slot(*slot, overrides) for slot, overrides in slots]

    def render(self, value, obj=None, **kwargs):
        days = DateCellWidget()
        return " ; ".join(
            f"{days.render(day)} {start}-{end}"
            + (f" [{self.overrides.render(overrides)}]" if overrides else "")
            for day, start, end, overrides in map(unpack_staged_slot, value or ())
        )


def stage_slot(day: date, start: time, end: time, own: dict) -> list:
    """Serialise a half-day for a staged row: day, start and end as ISO strings, then any overrides."""
    return [day.isoformat(), f"{start:%H:%M}", f"{end:%H:%M}", *([own] if own else [])]


def unpack_staged_slot(slot: Sequence) -> tuple[str, str, str, dict]:
    """Return (day, start, end, overrides) for a staged half-day. The overrides may be empty."""
    return (*slot, {})[:4]
