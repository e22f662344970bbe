"""The form in which an organisation submits its yearly figures."""

from __future__ import annotations

from decimal import Decimal
from typing import TYPE_CHECKING

from django import forms
from django.http import QueryDict

from observatory.indicators import value_fields
from observatory.submissions.lines import NO_VALUE_REASONS, SubmissionLine
from observatory.texts import make_patient_free_text_field, validate_no_patient_data

if TYPE_CHECKING:
    from observatory.submissions.models import Submission


LINE_FIELDS = ("first", "second", "reason", "why")


def get_line_field_name(line: SubmissionLine, prefix: str) -> str:
    return f"{prefix}_{line.indicator.pk}"


class SubmissionForm(forms.Form):
    """A form with up to four fields per indicator: two numbers, a reason for no figure, and an explanation.

    A draft accepts any values that can be parsed. With `is_submitting=True`, every line must be complete.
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
        for line in lines:
            fields = (
                *value_fields.make_value_fields(line.indicator, line.year),
                forms.ChoiceField(
                    label="Motif si le chiffre manque", choices=[("", "—"), *NO_VALUE_REASONS], required=False
                ),
                forms.CharField(
                    label="Explication", max_length=500, required=False, validators=[validate_no_patient_data]
                ),
            )
            for prefix, field, initial in zip(
                LINE_FIELDS, fields, (*line.typed, line.reason, line.reason_text), strict=True
            ):
                if field:
                    field.initial = initial
                    self.fields[get_line_field_name(line, prefix)] = field

    @property
    def parts(
        self,
    ) -> list[tuple[SubmissionLine, list[forms.BoundField], forms.BoundField, forms.BoundField]]:
        """Each line with its number fields, its reason field and its explanation field, for the template."""
        return [
            (
                line,
                [
                    self[name]
                    for prefix in LINE_FIELDS[:2]
                    if (name := get_line_field_name(line, prefix)) in self.fields
                ],
                self[get_line_field_name(line, "reason")],
                self[get_line_field_name(line, "why")],
            )
            for line in self.lines
        ]

    @property
    def error_links(self) -> list[tuple[str, forms.BoundField]]:
        """The label and first invalid field of each line that has errors, then of the comment."""
        invalid_fields = [
            (
                str(line.indicator),
                [
                    self[name]
                    for prefix in LINE_FIELDS
                    if (name := get_line_field_name(line, prefix)) in self.errors
                ],
            )
            for line in self.lines
        ]
        invalid_fields.append((self["comment"].label, [self["comment"]] if "comment" in self.errors else []))
        return [(name, fields[0]) for name, fields in invalid_fields if fields]

    def _get_line_values(self, line: SubmissionLine) -> list[Decimal | int | str | None]:
        return [self.cleaned_data.get(get_line_field_name(line, prefix)) for prefix in LINE_FIELDS]

    def clean(self):
        for line in self.lines if self.is_submitting else ():
            if not any(get_line_field_name(line, prefix) in self.errors for prefix in LINE_FIELDS):
                self._validate_line(line)

    def _validate_line(self, line: SubmissionLine) -> None:
        first, second, reason, explanation = self._get_line_values(line)
        if reason:
            if (first, second) != (None, None):
                self.add_error(
                    get_line_field_name(line, "reason"), "Indiquez soit un chiffre, soit un motif."
                )
            return
        try:
            value = value_fields.clean_indicator_value(line.indicator, first, second)
        except forms.ValidationError as error:
            self.add_error(get_line_field_name(line, "first"), error)
            return
        if value is None:
            self.add_error(
                get_line_field_name(line, "first"),
                "Indiquez un chiffre, même zéro, ou choisissez un motif.",
            )
        elif line.is_large_change(value) and not explanation:
            message = (
                f"De {line.before} à {line.describe_choice(value)} : plus de 30 % d’écart. Expliquez cet "
                "écart en une phrase."
            )
            self.add_error(get_line_field_name(line, "why"), message)

    def cells(self) -> dict[str, dict[str, str]]:
        """Return the cleaned values in the format of Submission.cells."""
        return {
            line.indicator.code: {
                prefix: "" if value is None else str(value)
                for prefix, value in zip(LINE_FIELDS, self._get_line_values(line), strict=True)
            }
            for line in self.lines
        }


def fill_from_previous_year(data: QueryDict, lines: list[SubmissionLine]) -> QueryDict:
    """Return a copy of the POST data in which empty lines are filled with the previous year's values."""
    data = data.copy()
    for line in lines:
        if not any(data.get(get_line_field_name(line, prefix)) for prefix in LINE_FIELDS[:3]):
            for prefix, number in zip(
                LINE_FIELDS, value_fields.get_initial_numbers(line.indicator, line.earlier), strict=False
            ):
                data[get_line_field_name(line, prefix)] = value_fields.format_plain_number(number)
    return data
