"""Forms for the options of an upload, and for typing a few meetings."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from typing import TYPE_CHECKING

from dateutil.relativedelta import relativedelta
from django import forms
from django.utils.functional import cached_property

from cms.backoffice.fields import DateField
from cms.core.dated import today
from observatory.activity import rules
from observatory.activity.series import RECENT_FORTNIGHT_COUNT, get_submitter
from observatory.models import FortnightTotal, MeetingCount
from observatory.uploads.plans import ImportOptions
from observatory.uploads.rules.rows import FIRST_YEAR, MAX_COUNT, CountsRow

if TYPE_CHECKING:
    from care.models import TumorBoard


def make_date_field(label: str, initial: date | None) -> DateField:
    return DateField(
        label=label, initial=initial, widget=forms.DateInput({"type": "date"}, format="%Y-%m-%d")
    )


class ImportOptionsForm(forms.Form):
    """The form that confirms the dates that an upload covers, and the boards that did not meet.

    When it is unbound, `choices()` returns the proposed defaults.
    """

    is_typed = forms.BooleanField(widget=forms.HiddenInput, required=False)
    is_removing = forms.BooleanField(required=False, initial=False)

    def __init__(
        self,
        data: Mapping | None = None,
        *,
        rows: list[CountsRow],
        boards: Mapping[int, TumorBoard],
        is_typed: bool = False,
    ) -> None:
        super().__init__(data)
        self.fields["is_typed"].initial = is_typed
        self.rows, self.boards, self.present = rows, boards, {row.board for row in rows}
        first_on, last_on = self._get_default_period()
        self.fields["first_on"], self.fields["last_on"] = (
            make_date_field("Du", first_on),
            make_date_field("Au", last_on),
        )
        self.fields["idle_board_ids"] = forms.BooleanField(
            label="Ces RCP ne se sont pas réunies à ces dates",
            required=False,
            help_text="Laissez la case décochée si leurs chiffres seront transmis séparément.",
        )
        # Typed rows, or a file with few boards, are no evidence that the other boards did not meet.
        self.fields["idle_board_ids"].initial = not (self.is_bound or is_typed) and len(
            self.absent_boards
        ) <= len(self.present)

    def _get_default_period(self) -> tuple[date, date]:
        """Return the file's dates extended to whole weeks, unless that would include stored meetings."""
        rows = [row for row in self.rows if row.day <= today()] or self.rows
        first, last = min(row.day for row in rows), min(max(row.until or row.day for row in rows), today())
        first = min(first, last)
        if any(rules.get_fortnight(row.until or row.day) != rules.get_fortnight(row.day) for row in rows):
            return first, last  # Such totals state their own dates.
        monday, sunday = first - timedelta(days=first.weekday()), last + timedelta(days=6 - last.weekday())
        fortnightly = rules.get_overlapping_fortnights(monday, sunday)
        if (
            sunday - monday > timedelta(weeks=3)
            and len(fortnightly) * rules.FORTNIGHT_DAYS > (sunday - monday).days + 1
        ):
            # The file covers months rather than fortnights, so the adjacent days belong to another file.
            monday, sunday = max(monday, first.replace(day=1)), min(sunday, last + relativedelta(day=31))
        known = MeetingCount.objects.filter(board__in=self.present)
        if not known.overlapping(monday, first - timedelta(days=1)).exists():
            first = monday
        if not known.overlapping(last + timedelta(days=1), sunday).exists():
            last = sunday
        return min(first, today()), min(last, today())

    def _get_submitted_value(self, name):
        return self.cleaned_data[name] if self.is_bound else self.fields[name].initial

    def clean(self):
        if self.errors:
            return
        first_on, last_on = self.cleaned_data["first_on"], self.cleaned_data["last_on"]
        if not date(FIRST_YEAR, 1, 1) <= first_on <= last_on <= today():
            self.add_error(
                "last_on",
                f"Indiquez une date de début et une date de fin, entre {FIRST_YEAR} et aujourd’hui.",
            )

    @cached_property
    def absent_boards(self) -> list[TumorBoard]:
        """The open boards of the same 3Cs that usually submit counts but have none for these dates."""
        boards, present = self.boards, self.present
        suppliers = {get_submitter(boards[key]) for key in present}
        first_on, last_on = self._get_submitted_value("first_on"), self._get_submitted_value("last_on")
        span = rules.get_overlapping_fortnights(first_on, last_on)
        totals = FortnightTotal.objects.current()
        usual = totals.filter(fortnight__range=(span[0] - RECENT_FORTNIGHT_COUNT, span[0]))
        known = MeetingCount.objects.overlapping(first_on, last_on)
        usual = usual.exclude(board__in=known.values("board")).values_list("board", flat=True)
        absent = [boards[key] for key in set(usual) - present if key in boards]
        return sorted(
            (board for board in absent if get_submitter(board) in suppliers and not board.is_closed), key=str
        )

    def choices(self) -> ImportOptions:
        idle_board_ids = (
            frozenset(board.pk for board in self.absent_boards)
            if self._get_submitted_value("idle_board_ids")
            else frozenset()
        )
        return ImportOptions(
            self._get_submitted_value("first_on"),
            self._get_submitted_value("last_on"),
            idle_board_ids,
            self._get_submitted_value("is_typed"),
            self._get_submitted_value("is_removing"),
        )


MANUAL_ENTRY_ROWS, MANUAL_ENTRY_FIELDS = 6, ("board", "day", "cases", "first")


class ManualEntryForm(forms.Form):
    """A form for typing a few meetings instead of choosing a file.

    Args:
        proposed: The boards to preselect, on two rows each.
    """

    def __init__(self, data=None, *, boards, proposed=()):
        super().__init__(data)
        twice = [board.pk for board in proposed for _ in range(2)]
        choices = [("", "À choisir"), *((key, str(board)) for key, board in boards.items())]
        for index in range(MANUAL_ENTRY_ROWS):
            initial = twice[index] if index < len(twice) else None
            fields = (
                forms.TypedChoiceField(
                    label="RCP", choices=choices, coerce=int, empty_value=None, initial=initial
                ),
                make_date_field("Date", None),
                forms.IntegerField(label="Dossiers", min_value=0, max_value=MAX_COUNT),
                forms.IntegerField(label="Dont premières présentations", min_value=0, max_value=MAX_COUNT),
            )
            for name, field in zip(MANUAL_ENTRY_FIELDS, fields, strict=True):
                field.required = False
                self.fields[f"{name}_{index}"] = field

    @property
    def lines(self) -> list[list[forms.BoundField]]:
        return [
            [self[f"{name}_{index}"] for name in MANUAL_ENTRY_FIELDS] for index in range(MANUAL_ENTRY_ROWS)
        ]

    def _filled(self) -> list[tuple]:
        lines = (
            (rank, *(self.cleaned_data[f"{name}_{rank}"] for name in MANUAL_ENTRY_FIELDS))
            for rank in range(MANUAL_ENTRY_ROWS)
        )
        return [line for line in lines if line[2:] != (None, None, None)]

    def clean(self):
        if self.errors:
            return
        filled = self._filled()
        if not filled:
            self.add_error(None, "Saisissez au moins une séance.")
        for rank, board, day, cases, _ in filled:
            if None in (board, day, cases):
                self.add_error(
                    None, f"Il manque la RCP, la date ou le nombre de dossiers de la séance {rank + 1}."
                )
            elif day > today() or day.year < FIRST_YEAR:
                self.add_error(f"day_{rank}", "Indiquez la date d’une séance passée.")

    def get_rows(self) -> list[CountsRow]:
        return [
            CountsRow(board, day, {"cases": cases, "first_presentations": first}, line=rank + 1)
            for rank, board, day, cases, first in self._filled()
        ]
