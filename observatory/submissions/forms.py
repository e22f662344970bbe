"""The form in which an organisation confirms and reviews its tumour boards, and submits its figures."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING

from django import forms
from django.http import QueryDict

from observatory.indicators import value_fields
from observatory.indicators.rules import Unit
from observatory.submissions.lines import NO_VALUE_REASONS, SubmissionLine
from observatory.submissions.reviews import (
    ALL_BOARDS,
    COMMON_QUESTIONS,
    Frequency,
    get_board_key,
    get_reviews,
)
from observatory.texts import make_patient_free_text_field, validate_no_patient_data

if TYPE_CHECKING:
    from observatory.submissions.models import Submission


def make_text_field(label: str, max_length: int) -> forms.CharField:
    return forms.CharField(
        label=label, max_length=max_length, required=False, validators=[validate_no_patient_data]
    )


def make_review_fields(blank_label: str) -> dict[str, forms.Field]:
    choices = [("", blank_label), *Frequency.choices]
    return {
        "quorum_met": forms.ChoiceField(label="Le quorum a été atteint", choices=choices, required=False),
        "schedule_followed": forms.ChoiceField(
            label="Les séances prévues ont eu lieu", choices=choices, required=False
        ),
        "guidelines": make_text_field("Référentiels suivis", 300),
    }


class SubmissionForm(forms.Form):
    """The yearly form: questions for all the boards, exceptions for each board, then the indicators.

    A draft accepts any values that can be parsed. With `is_submitting=True`, everything must be answered.

    Attributes:
        groups: The bound fields, with the same two levels of keys as Submission.cells.
        shared_totals: The denominators that several rates have in common, which are asked once.
    """

    revision = forms.IntegerField(widget=forms.HiddenInput)
    comment = make_patient_free_text_field(
        "Commentaire sur l’année", 6000, rows=6, required=False,
        help_text="Réussites, difficultés, attentes. N’indiquez aucune information sur un patient.",
    )  # fmt: skip

    def __init__(
        self,
        data: QueryDict | None = None,
        *,
        submission: Submission,
        lines: list[SubmissionLine],
        is_submitting: bool = False,
    ) -> None:
        super().__init__(data, initial={"revision": submission.revision, "comment": submission.comment})
        self.lines, self.is_submitting = lines, is_submitting
        self.boards = [review.board for review in get_reviews([submission], submission.collection.year)]
        self.groups: dict[str, dict[str, forms.BoundField]] = {}
        self.shared_totals: list[forms.BoundField] = []
        for board in self.boards:
            key = get_board_key(board.pk)
            fields = make_review_fields("Comme les autres RCP") | {
                "difficulties": make_text_field("Difficulté propre à cette RCP", 2000),
                "correction": make_text_field("Correction à apporter à sa fiche", 1000),
            }
            self._add_group(key, key, fields, submission.cells[key])
        if self.boards:
            self._add_group(
                ALL_BOARDS, ALL_BOARDS, make_review_fields("—"), submission.cells.get(ALL_BOARDS, {})
            )
        self._add_lines()

    def _add_group(
        self, key: str, suffix: str | int, fields: dict[str, forms.Field | None], initial: dict
    ) -> None:
        fields = {name: field for name, field in fields.items() if field}
        self.fields |= {f"{name}_{suffix}": field for name, field in fields.items()}
        self.initial |= {f"{name}_{suffix}": value for name, value in initial.items()}
        self.groups[key] = {name: self[f"{name}_{suffix}"] for name in fields}

    def _add_lines(self) -> None:
        rates_by_total = defaultdict(list)
        for line in self.lines:
            first, second = value_fields.make_value_fields(line.indicator, line.year)
            reason = forms.ChoiceField(
                label="Motif si le chiffre manque", choices=[("", "—"), *NO_VALUE_REASONS], required=False
            )
            fields = {
                "first": first,
                "second": second,
                "reason": reason,
                "why": make_text_field("Explication", 500),
            }
            initial = dict(zip(fields, (*line.typed, line.reason, line.reason_text), strict=True))
            self._add_group(line.indicator.code, line.indicator.pk, fields, initial)
            definition = line.indicator.get_definition(line.year)
            if line.indicator.unit == Unit.PERCENT and definition and definition.denominator:
                rates_by_total[definition.denominator].append(line)
        for rates in (rates for rates in rates_by_total.values() if len(rates) > 1):
            total = self.groups[rates[0].indicator.code]["second"]
            self.initial[total.name] = next(filter(None, (line.typed[1] for line in rates)), None)
            self.shared_totals.append(total)
            for line in rates:
                self.groups[line.indicator.code]["second"] = total

    @property
    def board_parts(self) -> list[tuple]:
        """Each board with its fields by name, for the template."""
        return [(board, self.groups[get_board_key(board.pk)]) for board in self.boards]

    @property
    def line_parts(self) -> list[tuple]:
        """Each line with its fields by name, for the template."""
        return [(line, self.groups[line.indicator.code]) for line in self.lines]

    @property
    def common_questions(self) -> list[forms.BoundField]:
        """The questions for all the boards, except those that each board has already answered."""
        return [
            self.groups[ALL_BOARDS][name]
            for name in COMMON_QUESTIONS
            if not all(fields[name].value() for _, fields in self.board_parts)
        ]

    @property
    def error_links(self) -> list[tuple[str, forms.BoundField]]:
        """The title and first invalid field of each part of the form that has errors."""
        parts = [
            *((field.label, [field]) for field in (*self.common_questions, *self.shared_totals)),
            *((str(board), fields.values()) for board, fields in self.board_parts),
            *(
                (str(line.indicator), [field for field in fields.values() if field not in self.shared_totals])
                for line, fields in self.line_parts
            ),
            (self["comment"].label, [self["comment"]]),
        ]
        return [
            (title, invalid[0])
            for title, fields in parts
            if (invalid := [field for field in fields if field.errors])
        ]

    def clean(self):
        if not self.is_submitting:
            return
        for field in self.common_questions:
            if not (self.cleaned_data.get(field.name) or field.errors):
                self.add_error(field.name, "Répondez à cette question.")
        for line, fields in self.line_parts:
            if not any(field.errors for field in fields.values()):
                self._validate_line(line, fields)

    def _validate_line(self, line: SubmissionLine, fields: dict[str, forms.BoundField]) -> None:
        values = {name: self.cleaned_data[field.name] for name, field in fields.items()}
        if values["reason"]:
            if values["first"] is not None:
                self.add_error(fields["reason"].name, "Indiquez soit un chiffre, soit un motif.")
        elif values["first"] is None:
            self.add_error(fields["first"].name, "Indiquez un chiffre, même zéro, ou choisissez un motif.")
        elif fields.get("second") in self.shared_totals and not values["second"]:
            self.add_error(fields["second"].name, "Indiquez ce nombre : il sert à calculer plusieurs taux.")
        else:
            try:
                value = value_fields.clean_indicator_value(
                    line.indicator, values["first"], values.get("second")
                )
            except forms.ValidationError as error:
                self.add_error(fields["first"].name, error)
                return
            if line.is_large_change(value) and not values["why"]:
                message = (
                    f"De {line.before} à {line.describe_choice(value)} : plus de 30 % d’écart. Expliquez cet "
                    "écart en une phrase."
                )
                self.add_error(fields["why"].name, message)

    def cells(self) -> dict[str, dict[str, str]]:
        """Return the cleaned values in the format of Submission.cells."""
        return {
            key: {
                name: "" if (value := self.cleaned_data[field.name]) is None else str(value)
                for name, field in fields.items()
            }
            for key, fields in self.groups.items()
        }
