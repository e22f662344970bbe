"""Search filters with the number of results of each choice, for guidelines, drugs and documents."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass

from cms.core.query_filters import get_chosen


@dataclass(frozen=True)
class FacetChoice:
    """One value of a facet.

    Attributes:
        count: The number of results with this value and the other active filters.
    """

    value: str
    label: str
    count: int
    is_selected: bool

    def __str__(self):
        return self.label


@dataclass
class Facet:
    """A search filter and its choices.

    Attributes:
        name: The query string parameter.
        label: The label of the form field.
        empty_label: The label of the choice that applies no filter.
    """

    name: str
    label: str
    empty_label: str
    choices: list

    @property
    def selected_choice(self) -> FacetChoice | None:
        return next((choice for choice in self.choices if choice.is_selected), None)


class FacetedFilter:
    """A faceted filter over rows held in memory (a few hundred at most).

    Args:
        values: For each facet name, a function that returns the values of a row.
        selected: The selected value of each facet. A value that no row has matches nothing.
    """

    def __init__(
        self,
        rows: Sequence,
        values: Mapping[str, Callable[..., Collection[str]]],
        selected: Mapping[str, str | None],
    ) -> None:
        self.rows = rows
        self.values = values
        self.selected = {name: value for name, value in selected.items() if value}

    def filter_rows(self, leaving: str | None = None) -> list:
        """Return the rows that match every active filter, except the one named by `leaving`."""
        wanted = [(self.values[name], value) for name, value in self.selected.items() if name != leaving]
        return [row for row in self.rows if all(value in read(row) for read, value in wanted)]

    def facet(self, name: str, label: str, empty_label: str, labels: Mapping[str, str]) -> Facet:
        """Build a facet with the values present in the rows, in the order of `labels` ({value: label}).

        Raises:
            UnknownChoiceError: The selected value has no label.
        """
        chosen = get_chosen(label, self.selected.get(name), labels)
        counts = Counter(value for row in self.filter_rows(leaving=name) for value in self.values[name](row))
        present = {value for row in self.rows for value in self.values[name](row)}
        choices = [
            FacetChoice(value, text, counts[value], chosen == value)
            for value, text in labels.items()
            if value in present or value == chosen
        ]
        return Facet(name, label, empty_label, choices)
