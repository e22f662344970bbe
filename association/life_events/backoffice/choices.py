"""The rows of an event, each with its outcomes, and the choices that the user submits for them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby
from typing import TYPE_CHECKING, Any

from django import forms
from wagtail.admin.forms.models import formfield_for_dbfield

from association.involvements.events import Outcome
from association.involvements.registry import Reading, Sentence
from association.life_events.access import get_readable_rows
from association.life_events.models import Step
from association.life_events.plans import Item
from association.life_events.services import Choice, Choices
from cms.core.dated import today

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

#: The start of the name of every field of the list.
PREFIX = "suite-"
#: The value of the usual outcome, so that an untouched row follows it when the event's fields change.
USUAL = "usual"
POSTPONED = "postponed"
#: A longer list has one person chooser for all its rows, since a chooser is slow to render and to start.
MAX_CHOOSERS = 10
ROWS_IN_SIGHT = 5


class SuccessorForm(forms.Form):
    """The person to whom a row passes, instead of the successor that the event names."""

    def __init__(self, *args: Any, label: str, record: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.record = record
        column = Step._meta.get_field("successor")
        self.fields["successor"] = formfield_for_dbfield(column, label=label, required=False)

    def clean_successor(self) -> Any:
        if self.cleaned_data["successor"] == self.record:
            raise forms.ValidationError("Choisissez une autre personne.")
        return self.cleaned_data["successor"]

    def get_successor(self) -> Any:
        return self.cleaned_data["successor"] if self.is_valid() else None


@dataclass(frozen=True)
class Option:
    """An outcome as the screen offers it. `told` has the name of each recipient, by record or address."""

    value: str
    label: str
    is_chosen: bool
    details: Sequence[str] = ()
    told: Mapping[Any, str] = field(default_factory=dict)
    waits: bool = False
    needs_successor: bool = False


@dataclass
class Line:
    """A row, or an action of the event, which has no sentence. A row without options is left as a task."""

    key: str
    sentence: Sentence | None
    options: list[Option] = field(default_factory=list)
    chooser: SuccessorForm | None = None
    #: Why the outcome was refused on the day of the event.
    refusal: str = ""
    error: str = ""
    #: Whether the usual outcome passes the row to somebody who is not named yet, which makes it a task.
    lacks_successor: bool = False

    @property
    def name(self) -> str:
        return f"{PREFIX}{self.key}"

    @property
    def option_with_chooser(self) -> Option | None:
        return next((option for option in reversed(self.options) if option.needs_successor), None)

    @property
    def has_choice(self) -> bool:
        return len(self.options) > 1


@dataclass
class Group:
    """The lines of one involvement."""

    label: str
    lines: list[Any]
    chooser: SuccessorForm | None = None
    #: Whether a folded line has an error, or a choice that is not the usual one.
    is_unfolded: bool = False

    @property
    def shown(self) -> list[Any]:
        """The lines in sight. A line or two are not worth folding."""
        return self.lines[:ROWS_IN_SIGHT] if len(self.lines) > ROWS_IN_SIGHT + 2 else self.lines

    @property
    def folded(self) -> list[Any]:
        return self.lines[len(self.shown) :]


class ChoiceList:
    """Some items as one user reads them, with the outcome chosen for each. It is read whole when it is built.

    Args:
        data: The submitted fields.
        defaults: The choices to show until the user submits others.
        refusals: By key, why a task could not be applied.
        are_tasks: Whether the items are tasks, which the user may postpone.

    Attributes:
        groups: By part of the event, the rows that the user may read.
        hidden: The other items. Only their number may be shown.
    """

    def __init__(
        self,
        items: Sequence[Item],
        user: User,
        data: Mapping[str, Any],
        *,
        defaults: Choices | None = None,
        refusals: Mapping[str, str] | None = None,
        are_tasks: bool = False,
    ) -> None:
        self.user = user
        self.data = data
        self.defaults = defaults or {}
        self.refusals = refusals or {}
        self.are_tasks = are_tasks
        self.choices: dict[str, Choice] = {}
        self.actions: dict[int, list[Line]] = {}
        self.groups: dict[int, list[Group]] = {}
        self.hidden: list[Item] = []
        self.choosers: list[SuccessorForm] = []
        ordered = sorted(items, key=_get_rank)
        for _, same_kind in groupby(ordered, key=_get_rank):
            self._add(list(same_kind))

    @property
    def lines(self) -> Iterator[Line]:
        for lines in self.actions.values():
            yield from lines
        for groups in self.groups.values():
            for group in groups:
                yield from group.lines

    @property
    def has_errors(self) -> bool:
        return any(line.error for line in self.lines) or any(chooser.errors for chooser in self.choosers)

    @property
    def media(self) -> forms.Media:
        return self.choosers[0].media if self.choosers else forms.Media()

    def get_told(self, *, waits: bool) -> list[str]:
        """Return the names of those to whom the chosen outcomes write, at once or on the day of the event."""
        told: dict[Any, str] = {}
        for line in self.lines:
            for option in line.options:
                if option.is_chosen and option.waits == waits and not line.lacks_successor:
                    told |= option.told
        return list(told.values())

    def _add(self, items: list[Item]) -> None:
        first = items[0]
        involvement = first.involvement
        if involvement is None:
            self.actions[first.part] = [self._build_line(item, None, None) for item in items]
            return
        reading = Reading(first.change.record, self.user)
        rows = get_readable_rows(involvement, [item.row.pk for item in items], reading)
        readable_ids = set(rows.order_by().values_list("pk", flat=True))
        self.hidden += [item for item in items if item.row.pk not in readable_ids]
        readable = [item for item in items if item.row.pk in readable_ids]
        if not readable:
            return
        group = Group(involvement.label, [])
        if sum(_can_pass(item.get_choices(self.user)) for item in readable) > MAX_CHOOSERS:
            name = f"{PREFIX}{involvement.code}-part-{first.part}"
            group.chooser = self._build_chooser(
                name, "Ce qui change de mains dans cette liste passe à", first
            )
        for item in readable:
            sentence = involvement.describe(item.row, reading)
            group.lines.append(self._build_line(item, sentence, group.chooser))
        group.is_unfolded = any(
            line.error or self.data.get(line.name, USUAL) != USUAL for line in group.folded
        )
        self.groups.setdefault(first.part, []).append(group)

    def _build_chooser(self, name: str, label: str, item: Item, default: Any = None) -> SuccessorForm:
        field_name = f"{name}-successor"
        data = {field_name: self.data.get(field_name, default and default.pk)}
        chooser = SuccessorForm(data, prefix=name, label=label, record=item.change.record)
        self.choosers.append(chooser)
        return chooser

    def _build_line(self, item: Item, sentence: Sentence | None, chooser: SuccessorForm | None) -> Line:
        line = Line(item.key, sentence, refusal=self.refusals.get(item.key, ""))
        outcomes = item.get_choices(self.user)
        if not outcomes:
            return line
        default = self.defaults.get(item.key)
        successor = default and default.successor
        if chooser:
            successor = chooser.get_successor() or successor
        elif _can_pass(outcomes):
            label = f"À une autre personne que {item.change.successor}" if item.change.successor else "À qui"
            line.chooser = self._build_chooser(line.name, label, item, successor)
            successor = line.chooser.get_successor()
        chosen = self._read_outcome(line, item, outcomes)
        line.options = [_build_option(item, outcome, successor, outcome is chosen) for outcome in outcomes]
        if self.are_tasks:
            line.options.append(Option(POSTPONED, "Décider plus tard", is_chosen=chosen is None))
        if chosen is None:
            return line
        if not chosen.needs_successor:
            self.choices[item.key] = Choice(chosen.code)
        elif successor or item.change.successor:
            self.choices[item.key] = Choice(chosen.code, successor)
        elif chosen is item.usual and not self.are_tasks:
            line.lacks_successor = True
        elif self.data:
            line.error = "Indiquez à qui cela passe."
        return line

    def _read_outcome(self, line: Line, item: Item, outcomes: Sequence[Outcome]) -> Outcome | None:
        """Return the chosen outcome. A task that the page did not show is postponed."""
        default = self.defaults.get(item.key)
        value = self.data.get(line.name, default.outcome if default else USUAL)
        is_unseen = bool(self.data) and line.name not in self.data
        if self.are_tasks and (value == POSTPONED or is_unseen):
            return None
        by_value = {USUAL: item.usual} | {outcome.code: outcome for outcome in outcomes}
        if value not in by_value and line.name in self.data:
            line.error = "Votre choix n’est plus possible : vérifiez celui-ci."
        return by_value.get(value, item.usual)


def _get_rank(item: Item) -> tuple[int, int, str]:
    return item.part, item.involvement.position if item.involvement else 0, item.involvement_code


def _can_pass(outcomes: Iterable[Outcome]) -> bool:
    return any(outcome.needs_successor for outcome in outcomes)


def _build_option(item: Item, outcome: Outcome, successor: Any, is_chosen: bool) -> Option:
    change = item.change
    if outcome.needs_successor and successor:
        change = replace(change, successor=successor)
    label = outcome.get_label(item.row, change)
    if outcome.needs_successor and change.successor and str(change.successor) not in label:
        label = f"{label} : {change.successor}"
    return Option(
        value=USUAL if outcome is item.usual else outcome.code,
        label=label,
        is_chosen=is_chosen,
        details=outcome.get_details(item.row, change),
        told={recipient: str(recipient) for recipient in outcome.get_told(item.row, change) if recipient},
        waits=change.on > today() and not outcome.applies_at_once(item.row, change),
        needs_successor=outcome.needs_successor,
    )
