"""The form in which an organisation confirms and reviews its tumour boards, and submits its figures."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import TYPE_CHECKING

from django import forms
from django.http import QueryDict

from cms.core.cleaners import MAX_URL_LENGTH
from observatory.indicators import value_fields
from observatory.indicators.rules import Unit, Value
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

MEETINGS_CODE = "rcp.seances"
QUORUM_CODE = "rcp.quorum"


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
        board_parts: Each tumour board with its group.
        line_parts: Each indicator's line with its group.
        shared_totals: The denominators that several rates have in common, which are asked once.
    """

    comment = make_patient_free_text_field(
        "Commentaire sur l’année", 6000, rows=6, required=False,
        help_text="Réussites, difficultés, attentes. N’indiquez aucune information sur un patient.",
    )  # fmt: skip
    report_url = forms.URLField(
        label="Lien vers votre rapport d’activité",
        max_length=MAX_URL_LENGTH,
        required=False,
        assume_scheme="https",
        help_text="Sur votre site ou dans un espace partagé. Seul le réseau voit ce lien.",
    )

    def __init__(
        self,
        data: QueryDict | None = None,
        *,
        submission: Submission,
        lines: list[SubmissionLine],
        is_submitting: bool = False,
    ) -> None:
        super().__init__(data, initial={name: getattr(submission, name) for name in self.base_fields})
        self.is_submitting = is_submitting
        self.groups: dict[str, dict[str, forms.BoundField]] = {}
        self.board_parts = [
            (review.board, self._add_board(get_board_key(review.board_id), submission.cells))
            for review in get_reviews([submission], submission.collection.year)
        ]
        if self.board_parts:
            self._add_common_questions(submission.cells.get(ALL_BOARDS, {}))
        self.line_parts = [(line, self._add_line(line)) for line in lines]
        self.shared_totals = self._share_totals()

    def _add_group(
        self, key: str, suffix: str | int, fields: Mapping[str, forms.Field], initial: dict
    ) -> dict[str, forms.BoundField]:
        self.fields |= {f"{name}_{suffix}": field for name, field in fields.items()}
        self.initial |= {f"{name}_{suffix}": value for name, value in initial.items()}
        self.groups[key] = {name: self[f"{name}_{suffix}"] for name in fields}
        return self.groups[key]

    def _add_board(self, key: str, cells: dict) -> dict[str, forms.BoundField]:
        fields = {
            "correction": make_text_field("Correction à apporter à sa fiche", 1000),
            **make_review_fields("Comme les autres"),
            "difficulties": make_text_field("Difficulté propre à cette RCP", 2000),
        }
        return self._add_group(key, key, fields, cells[key])

    def _add_common_questions(self, initial: dict) -> None:
        """Add the questions for all the boards, each naming the boards that have their own answer."""
        questions = make_review_fields("—")
        for name, question in questions.items():
            if boards := [str(board) for board, fields in self.board_parts if fields[name].value()]:
                question.help_text = f"Sauf pour {' ; '.join(boards)} : voir ci-dessous."
        self._add_group(ALL_BOARDS, ALL_BOARDS, questions, initial)

    def _add_line(self, line: SubmissionLine) -> dict[str, forms.BoundField]:
        fields = {
            **value_fields.make_value_fields(line.indicator, line.year),
            "reason": forms.ChoiceField(
                label="Motif si le chiffre manque", choices=[("", "—"), *NO_VALUE_REASONS], required=False
            ),
            "why": make_text_field("Explication", 500),
        }
        initial = {
            "first": line.typed.first,
            "second": line.typed.second,
            "reason": line.reason,
            "why": line.reason_text,
        }
        return self._add_group(line.indicator.code, line.indicator.pk, fields, initial)

    def _share_totals(self) -> list[forms.BoundField]:
        """Give one field to the rates whose denominators have the same definition, and return these."""
        totals: dict[str, forms.BoundField] = {}
        shared = {}
        for line, fields in self.line_parts:
            definition = line.indicator.get_definition(line.year)
            if line.indicator.unit == Unit.PERCENT and definition and definition.denominator:
                total = totals.setdefault(definition.denominator, fields["second"])
                if total is not fields["second"]:
                    self.initial[total.name] = self.initial[total.name] or line.typed.second
                    del self.fields[fields["second"].name]
                    fields["second"] = total
                    shared[total.name] = total
        return list(shared.values())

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
        parts = [(str(field.label), [field]) for field in (*self.common_questions, *self.shared_totals)]
        parts += [(str(board), list(fields.values())) for board, fields in self.board_parts]
        for line, fields in self.line_parts:
            own_fields = [field for field in fields.values() if field not in self.shared_totals]
            parts.append((str(line.indicator), own_fields))
        parts += [(str(field.label), [field]) for field in (self["comment"], self["report_url"])]
        links = []
        for title, part_fields in parts:
            invalid = [field for field in part_fields if field.errors]
            if invalid:
                links.append((title, invalid[0]))
        return links

    @cached_property
    def expanded_boards(self):
        """The boards whose own questions are unfolded, because they hold an answer or an error."""
        boards = []
        for board, fields in self.board_parts:
            has_answer = any(
                fields[name].value() for name in ("correction", "difficulties", "schedule_followed")
            )
            if has_answer or fields["guidelines"].errors:
                boards.append(board)
        return boards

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
            if value and not values["why"] and (warning := self._get_warning(line, value)):
                self.add_error(fields["why"].name, f"{warning} Expliquez cet écart en une phrase.")

    def _get_warning(self, line: SubmissionLine, value: Value) -> str:
        """Return the French reason why a value needs an explanation, or "" if it is plausible."""
        if line.is_large_change(value):
            return f"De {line.before} à {line.describe_choice(value)} : plus de 30 % d’écart."
        partial = line.partial.value if line.partial else None
        if partial and value.denominator is None and value.numerator < partial.numerator:
            return f"Ce total est inférieur au chiffre partiel du réseau ({line.describe_choice(partial)})."
        if line.indicator.code == QUORUM_CODE and MEETINGS_CODE in self.groups:
            held = self.cleaned_data.get(self.groups[MEETINGS_CODE]["first"].name)
            if held is not None and (value.denominator or 0) > held:
                return (
                    "Le quorum est noté pour plus de séances que vous n’en avez tenu "
                    f"({value_fields.format_plain_number(held)})."
                )
        return ""

    def cells(self) -> dict[str, dict[str, str]]:
        """Return the cleaned values in the format of Submission.cells."""
        cells = {}
        for key, fields in self.groups.items():
            values = {name: self.cleaned_data[field.name] for name, field in fields.items()}
            cells[key] = {name: "" if value is None else str(value) for name, value in values.items()}
        return cells
