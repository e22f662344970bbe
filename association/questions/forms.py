"""The form of one condition: with or without, its qualifiers, and when."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from association.involvements.asking import EVER, NOW, Period, QuestionError
from association.involvements.qualifiers import MAX_TEXT_LENGTH, DateRange, Qualifier, Range, Selection
from association.questions.answers import Answerer
from association.questions.picker import fit_period
from association.questions.question import MAX_MONTHS, Condition
from association.questions.sentences import describe_period, is_value
from cms.backoffice.fields import NativeDateField, SearchableCheckboxSelect

#: A longer list of choices has a search box.
MAX_PLAIN_CHOICES = 10
#: The qualifiers after these appear on request.
SHOWN_QUALIFIERS = 2
OTHER_MONTHS = "months"
OTHER_DAYS = "days"


@dataclass(frozen=True)
class QualifierFields:
    """The field of a qualifier, or its two bounds."""

    label: str
    fields: Sequence[forms.BoundField]

    @property
    def is_used(self) -> bool:
        return any(field.value() or field.errors for field in self.fields)


class ConditionForm(forms.Form):
    """Edits a condition, and keeps its link. Once valid, `condition` is the new one."""

    def __init__(self, data: Any, *, condition: Condition, answerer: Answerer) -> None:
        super().__init__(data, auto_id="condition-%s")
        self.condition = condition
        self.answerer = answerer
        self.asking = answerer.asking
        self.criterion = answerer.criteria.get(condition.code)
        self.is_value = is_value(self.criterion)
        labels = ("Correspond", "Ne correspond pas") if self.is_value else ("Avec", "Sans")
        self.fields["sense"] = forms.ChoiceField(
            choices=list(zip(("with", "without"), labels, strict=True)),
            initial="without" if condition.is_negated else "with",
            widget=forms.RadioSelect,
        )
        self.field_names: dict[str, list[str]] = {}
        self.qualifiers = [
            qualifier for qualifier in self.criterion.qualifiers if qualifier.is_askable(self.asking)
        ]
        for qualifier in self.qualifiers:
            fields = self._build_fields(qualifier, condition.values.get(qualifier.code, ()))
            self.fields |= fields
            self.field_names[qualifier.code] = list(fields)
        self.periods = self._list_periods()
        if len(self.periods) > 1:
            self._add_period_fields(condition.period)

    def _build_fields(self, qualifier: Qualifier, values: Sequence[str]) -> dict[str, forms.Field]:
        name = f"where-{qualifier.code}"
        if isinstance(qualifier, Selection):
            choices = dict(qualifier.get_choices(self.asking))
            labels = qualifier.get_labels(values, self.asking) if set(values) - choices.keys() else {}
            choices |= {value: labels[value] for value in values if value in labels}
            is_long = len(choices) > MAX_PLAIN_CHOICES
            field = forms.MultipleChoiceField(
                choices=list(choices.items()),
                initial=list(values or qualifier.default),
                required=False,
                widget=SearchableCheckboxSelect if is_long else forms.CheckboxSelectMultiple,
            )
            return {name: field}
        if isinstance(qualifier, Range):
            lowest, highest, *_ = (*values, "", "")
            return {
                f"{name}-min": _build_bound(qualifier, lowest, "Du", "Au moins"),
                f"{name}-max": _build_bound(qualifier, highest, "Au", "Au plus"),
            }
        text = " ".join(values)
        return {
            name: forms.CharField(label="Contient", initial=text, max_length=MAX_TEXT_LENGTH, required=False)
        }

    def _list_periods(self) -> dict[str, tuple[str, Period]]:
        """Return the label and the period of each shortcut that the criterion knows."""
        day = self.asking.day
        periods = {}
        if self.criterion.can_be_current:
            words = describe_period(Condition(self.criterion.code, period=NOW), self.answerer)
            periods["now"] = (words.capitalize(), NOW)
        periods["ever"] = ("À toute date", EVER)
        if self.criterion.is_dated:
            periods["6"] = ("6 derniers mois", Period(months=6))
            periods["12"] = ("12 derniers mois", Period(months=12))
            periods["24"] = ("2 dernières années", Period(months=24))
            for year in (day.year, day.year - 1):
                whole_year = Period(first_day=date(year, 1, 1), last_day=date(year, 12, 31))
                periods[str(year)] = (f"En {year}", whole_year)
        return periods

    def _add_period_fields(self, period: Period) -> None:
        choices = [(code, label) for code, (label, _) in self.periods.items()]
        if self.criterion.is_dated:
            choices += [(OTHER_MONTHS, "Autre durée"), (OTHER_DAYS, "Entre deux dates")]
            self.fields["months"] = forms.IntegerField(
                label="Nombre de mois",
                min_value=1,
                max_value=MAX_MONTHS,
                initial=period.months,
                required=False,
            )
            self.fields["first_day"] = NativeDateField("Du", initial=period.first_day, required=False)
            self.fields["last_day"] = NativeDateField("Au (inclus)", initial=period.last_day, required=False)
        shortcuts = {shortcut: code for code, (_, shortcut) in self.periods.items()}
        initial = shortcuts.get(period, OTHER_MONTHS if period.months else OTHER_DAYS)
        self.fields["when"] = forms.ChoiceField(choices=choices, initial=initial, widget=forms.RadioSelect)

    def _get_qualifier_fields(self, qualifiers: Sequence[Qualifier]) -> list[QualifierFields]:
        return [
            QualifierFields(qualifier.label, [self[name] for name in self.field_names[qualifier.code]])
            for qualifier in qualifiers
        ]

    @property
    def main_qualifiers(self) -> list[QualifierFields]:
        return self._get_qualifier_fields(self.qualifiers[:SHOWN_QUALIFIERS])

    @property
    def rare_qualifiers(self) -> list[QualifierFields]:
        return self._get_qualifier_fields(self.qualifiers[SHOWN_QUALIFIERS:])

    @property
    def period_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in ("months", "first_day", "last_day") if name in self.fields]

    @property
    def uses_rare_qualifier(self) -> bool:
        return any(qualifier.is_used for qualifier in self.rare_qualifiers)

    def clean(self) -> None:
        if self.errors:
            return
        values = {qualifier.code: self._read_values(qualifier) for qualifier in self.qualifiers}
        condition = Condition(
            self.criterion.code,
            {code: texts for code, texts in values.items() if any(texts)},
            self._read_period(),
            self.cleaned_data["sense"] == "without",
            self.condition.linked,
        )
        self.condition = fit_period(condition, self.criterion)
        try:
            self.answerer.get_own_links(self.condition)
        except QuestionError as error:
            raise ValidationError(str(error)) from error

    def _read_values(self, qualifier: Qualifier) -> list[str]:
        values = [self.cleaned_data[name] for name in self.field_names[qualifier.code]]
        if isinstance(qualifier, Selection):
            return [] if set(values[0]) == set(qualifier.default) else values[0]
        return ["" if value is None else str(value) for value in values]

    def _read_period(self) -> Period:
        data = self.cleaned_data
        when = data.get("when", "ever")
        if when == OTHER_MONTHS:
            if not data["months"]:
                raise ValidationError({"months": "Indiquez un nombre de mois."})
            return Period(months=data["months"])
        if when == OTHER_DAYS:
            days = [day for day in (data["first_day"], data["last_day"]) if day]
            if not days:
                raise ValidationError({"first_day": "Indiquez au moins une date."})
            if days != sorted(days):
                raise ValidationError({"last_day": "Cette date précède la première."})
            return Period(first_day=data["first_day"], last_day=data["last_day"])
        return self.periods[when][1]


def _build_bound(qualifier: Range, value: str, date_label: str, number_label: str) -> forms.Field:
    if isinstance(qualifier, DateRange):
        return NativeDateField(date_label, initial=value, required=False)
    field = qualifier.build_field()
    field.label = number_label
    field.initial = value
    return field
