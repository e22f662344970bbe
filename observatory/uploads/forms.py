"""Forms for the uploaded file, its import options and board aliases."""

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
from observatory.models import Extract, FortnightTotal, MeetingCount
from observatory.uploads.plans import ImportOptions
from observatory.uploads.rules.allowed_words import is_test_board
from observatory.uploads.rules.headings import ColumnMeasure
from observatory.uploads.rules.identifiers import FIRST_YEAR, find_cell_identifier

if TYPE_CHECKING:
    from care.models import TumorBoard
    from observatory.uploads.directory import BoardDirectory
    from observatory.uploads.drafts import UploadDraft


IGNORE_CHOICE = "aucune"
#: The form asks about at most this many unrecognised board names.
MAX_BOARD_QUESTIONS = 120


class CountsFileForm(forms.Form):
    counts_file = forms.FileField(  # The name must equal upload.FILE_FIELD_NAME.
        label="Fichier d’activité",
        help_text="CSV ou XLSX, une ligne par séance. N’envoyez jamais l’export brut : il contient des "
        "données de patients.",
        widget=forms.FileInput({"accept": ".csv,.xlsx,.txt,.tsv"}),
        error_messages={"required": "Choisissez un fichier.", "max_length": "Ce nom est trop long."},
    )


def get_board_choices(directory: BoardDirectory) -> list[tuple[int, str]]:
    return [(key, str(board)) for key, board in directory.boards.items()]


def make_date_field(label: str, initial: date | None) -> DateField:
    return DateField(
        label=label, initial=initial, widget=forms.DateInput({"type": "date"}, format="%Y-%m-%d")
    )


class ImportOptionsForm(forms.Form):
    """The form that confirms a file's column types, boards, dates and boards that did not meet.

    When it is unbound, `choices()` returns the proposed defaults.
    """

    def __init__(self, data: Mapping | None = None, *, draft: UploadDraft, directory: BoardDirectory) -> None:
        super().__init__(data)
        self.draft, self.directory = draft, directory
        self.matches_by_label = {
            label: directory.match_board(label) for label in draft.labels if not is_test_board(label)
        }
        self.asked = [label for label, (_, is_certain) in self.matches_by_label.items() if not is_certain][
            :MAX_BOARD_QUESTIONS
        ]
        boards = [
            ("", "À choisir"),
            (IGNORE_CHOICE, "Ignorer ces lignes"),
            *get_board_choices(directory),
        ]
        for label in self.asked:
            self.fields[self._get_board_field_name(label)] = forms.ChoiceField(
                label=f"« {label} »",
                choices=boards,
                initial=self.matches_by_label[label][0] or "",
                error_messages={"required": "Choisissez la RCP correspondante, ou ignorez ces lignes."},
            )
        self.known_layout = Extract.objects.filter(
            layout=draft.layout, received_by=directory.user, withdrawn_on=None
        ).first()
        for index, meaning in enumerate(self._default_column_types):
            heading, recognised = draft.table.columns[index]
            if recognised in ColumnMeasure.values and heading:
                self.fields[f"column_{index}"] = forms.ChoiceField(
                    label=f"« {heading} »",
                    choices=[*ColumnMeasure.choices, (IGNORE_CHOICE, "Ne pas compter")],
                    initial=meaning or IGNORE_CHOICE,
                )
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
        # A file with few boards, or with unmatched names, is no evidence that the other boards did not meet.
        self.fields["idle_board_ids"].initial = not (self.is_bound or self.asked) and len(
            self.absent_boards
        ) <= len(self.board_by_label)

    def _get_board_field_name(self, label: str) -> str:
        return f"board_{self.draft.labels.index(label)}"

    @cached_property
    def _default_column_types(self) -> list[str]:
        """The types last confirmed for this layout, or else the detected ones without duplicates."""
        if self.known_layout:
            return self.known_layout.column_types
        detected = [meaning for _, meaning in self.draft.table.columns]
        return [meaning if detected.index(meaning) == index else "" for index, meaning in enumerate(detected)]

    def _get_default_period(self) -> tuple[date, date]:
        """Return the file's dates extended to whole weeks, unless that would erase stored meetings."""
        lines = [line for line in self.draft.table.lines if line.day <= today()] or self.draft.table.lines
        first, last = min(line.day for line in lines), max(line.until or line.day for line in lines)
        monday, sunday = first - timedelta(days=first.weekday()), last + timedelta(days=6 - last.weekday())
        fortnightly = rules.get_overlapping_fortnights(monday, sunday)
        if (
            sunday - monday > timedelta(weeks=3)
            and len(fortnightly) * rules.FORTNIGHT_DAYS > (sunday - monday).days + 1
        ):
            # The file covers months rather than fortnights, so the adjacent days belong to another file.
            monday, sunday = max(monday, first.replace(day=1)), min(sunday, last + relativedelta(day=31))
        known = MeetingCount.objects.current().filter(
            board__in={key for key, _ in self.matches_by_label.values() if key}
        )
        if not known.filter(on__gte=monday, on__lt=first).exists():
            first = monday
        if not known.filter(on__gt=last, on__lte=sunday).exists():
            last = sunday
        return min(first, today()), min(last, today())

    def _get_submitted_value(self, name):
        return self.cleaned_data[name] if self.is_bound else self.fields[name].initial

    @property
    def board_fields(self) -> list[forms.BoundField]:
        return [self[self._get_board_field_name(label)] for label in self.asked]

    @property
    def is_asking(self) -> bool:
        """Whether a board name is still unmatched."""
        return any(not field.value() for field in self.board_fields)

    @property
    def column_fields(self) -> list[forms.BoundField]:
        return [field for field in self if field.name.startswith("column_")]

    def _get_column_types(self) -> list[str]:
        column_types = [
            self._get_submitted_value(name) if (name := f"column_{index}") in self.fields else meaning
            for index, meaning in enumerate(self._default_column_types)
        ]
        return ["" if meaning == IGNORE_CHOICE else meaning for meaning in column_types]

    def clean(self):
        if self.errors:
            return
        first_on, last_on = self.cleaned_data["first_on"], self.cleaned_data["last_on"]
        if not date(FIRST_YEAR, 1, 1) <= first_on <= last_on <= today():
            self.add_error(
                "last_on",
                f"Indiquez une date de début et une date de fin, entre {FIRST_YEAR} et aujourd’hui.",
            )
        column_types = [meaning for meaning in self._get_column_types() if meaning]
        if len(set(column_types)) < len(column_types):
            self.add_error(None, "Deux colonnes correspondent à la même donnée : gardez-en une seule.")

    def answers(self) -> dict[str, int]:
        """Map each label that the form asked about to the selected board id, omitting ignored labels."""
        selected = {
            label: self._get_submitted_value(self._get_board_field_name(label)) for label in self.asked
        }
        return {label: int(key) for label, key in selected.items() if key not in ("", IGNORE_CHOICE)}

    @cached_property
    def board_by_label(self) -> dict[str, int]:
        """The board id of each label, whether matched automatically or by the user."""
        return {
            label: key for label, (key, is_certain) in self.matches_by_label.items() if is_certain
        } | self.answers()

    @cached_property
    def absent_boards(self) -> list[TumorBoard]:
        """The open boards of the same 3Cs that usually submit counts but have none for these dates."""
        boards, present = self.directory.boards, set(self.board_by_label.values())
        suppliers = {get_submitter(boards[key]) for key in present}
        first_on, last_on = self._get_submitted_value("first_on"), self._get_submitted_value("last_on")
        span = rules.get_overlapping_fortnights(first_on, last_on)
        totals = FortnightTotal.objects.current()
        usual = totals.filter(fortnight__range=(span[0] - RECENT_FORTNIGHT_COUNT, span[0]))
        known = MeetingCount.objects.current().filter(on__range=(first_on, last_on))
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
            self._get_column_types(),
            self.board_by_label,
            self._get_submitted_value("first_on"),
            self._get_submitted_value("last_on"),
            idle_board_ids,
        )


class BoardAliasForm(forms.Form):
    name = forms.CharField(
        label="Nom dans votre fichier", max_length=200, help_text="N’indiquez jamais le nom d’une personne."
    )
    board = forms.TypedChoiceField(label="RCP de l’annuaire", coerce=int)

    def __init__(self, data=None, *, directory):
        super().__init__(data)
        self.fields["board"].choices = [("", "À choisir"), *get_board_choices(directory)]

    def clean_name(self):
        if hint := find_cell_identifier(self.cleaned_data["name"]):
            raise forms.ValidationError(f"Ce nom semble contenir {hint}.")
        return self.cleaned_data["name"]
