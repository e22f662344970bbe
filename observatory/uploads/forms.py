"""The form for the options of an upload."""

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
from observatory.uploads.rules.rows import FIRST_YEAR, CountsRow

if TYPE_CHECKING:
    from care.models import TumorBoard


class ImportOptionsForm(forms.Form):
    """The form that confirms the dates that an upload covers, and the boards that did not meet.

    When it is unbound, `choices()` returns the proposed defaults.
    """

    first_on = DateField(label="Du", widget=forms.DateInput({"type": "date"}, format="%Y-%m-%d"))
    last_on = DateField(label="Au", widget=forms.DateInput({"type": "date"}, format="%Y-%m-%d"))
    is_removing = forms.BooleanField(required=False, initial=False)
    is_unusual_confirmed = forms.BooleanField(required=False, initial=False)
    is_regional = forms.BooleanField(
        label="Ces chiffres sont l’export régional du DCC, ou le corrigent",
        required=False,
        help_text="Ils sont alors comptés à la place de ceux des 3C. Laissez la case décochée pour le "
        "tableau d’un 3C.",
    )

    def __init__(
        self,
        data: Mapping | None = None,
        *,
        rows: list[CountsRow],
        boards: Mapping[int, TumorBoard],
        is_staff: bool = False,
    ) -> None:
        super().__init__(data)
        self.rows = rows
        self.boards = boards
        self.present = {row.board for row in rows}
        # Only staff import the regional export, which is the only file to cover several 3Cs.
        self.submitters = {get_submitter(boards[key]) for key in self.present}
        self.fields["is_regional"].initial = is_staff and len(self.submitters) > 1
        self.fields["is_regional"].disabled = not is_staff
        self.fields["first_on"].initial, self.fields["last_on"].initial = self._get_default_period()
        self.fields["idle_board_ids"] = forms.BooleanField(
            label="Ces RCP ne se sont pas réunies à ces dates",
            required=False,
            help_text="Laissez la case décochée si leurs chiffres seront transmis séparément.",
        )
        # Rows for few boards are no evidence that the other boards did not meet.
        self.fields["idle_board_ids"].initial = not self.is_bound and len(self.absent_boards) < len(
            self.present
        )

    def _get_default_period(self) -> tuple[date, date]:
        """Return the file's dates extended to whole weeks, unless that would include stored meetings.

        Those of the other source do not count: they may be the same meetings under another date.
        """
        rows = [row for row in self.rows if row.day <= today()] or self.rows
        first = min(row.day for row in rows)
        last = min(max(row.until or row.day for row in rows), today())
        first = min(first, last)
        if any(rules.get_fortnight(row.until or row.day) != rules.get_fortnight(row.day) for row in rows):
            return first, last  # Such totals state their own dates.
        monday = first - timedelta(days=first.weekday())
        sunday = last + timedelta(days=6 - last.weekday())
        fortnightly = rules.get_overlapping_fortnights(monday, sunday)
        is_whole_fortnights = len(fortnightly) * rules.FORTNIGHT_DAYS == (sunday - monday).days + 1
        if sunday - monday > timedelta(weeks=3) and not is_whole_fortnights:
            # The file covers months rather than fortnights, so the adjacent days belong to another file.
            monday = max(monday, first.replace(day=1))
            sunday = min(sunday, last + relativedelta(day=31))
        if first.month == 1 and first.day <= 7 and last - first > timedelta(days=60):
            # Such a file starts with the year, whose first days have no meeting.
            monday = first.replace(day=1)
        is_regional = self.fields["is_regional"].initial
        known = MeetingCount.objects.filter(board__in=self.present, extract__is_regional=is_regional)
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
        first_on = self.cleaned_data["first_on"]
        last_on = self.cleaned_data["last_on"]
        if not date(FIRST_YEAR, 1, 1) <= first_on <= last_on <= today():
            self.add_error(
                "last_on",
                f"Indiquez une date de début et une date de fin, entre {FIRST_YEAR} et aujourd’hui.",
            )

    @cached_property
    def absent_boards(self) -> list[TumorBoard]:
        """The open boards of the same 3Cs that usually come from this source but have no counts."""
        boards = self.boards
        present = self.present
        first_on = self._get_submitted_value("first_on")
        last_on = self._get_submitted_value("last_on")
        span = rules.get_overlapping_fortnights(first_on, last_on)
        totals = FortnightTotal.objects.current().filter(
            extract__is_regional=self._get_submitted_value("is_regional")
        )
        usual = totals.filter(fortnight__range=(span[0] - RECENT_FORTNIGHT_COUNT, span[0]))
        known = MeetingCount.objects.overlapping(first_on, last_on)
        usual = usual.exclude(board__in=known.values("board")).values_list("board", flat=True)
        absent = [boards[key] for key in set(usual) - present if key in boards]
        return sorted(
            (board for board in absent if get_submitter(board) in self.submitters and not board.is_closed),
            key=str,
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
            self._get_submitted_value("is_removing"),
            self._get_submitted_value("is_unusual_confirmed"),
            {name: answer == "oui" for name, answer in self.data.items() if name.startswith("moved_")},
            {key: get_submitter(board).pk for key, board in self.boards.items()},
            self._get_submitted_value("is_regional"),
        )
