"""The declaration of an involvement: one way in which a person or an organisation takes part.

A declaration reads a table of its own app, and stores nothing. Each app writes its own in `involvements.py`:

    @register
    class Loans(Involvement[Loan]):
        code = "loan"
        label = "Prêts"
        model = Loan
        permissions = ("loans.view_loan",)
        person = ("borrower",)
        start = "lent_on"
        unaffected_by = ALL_EVENTS

        def describe(self, row, reading):
            return Sentence(f"Prêt : {row.equipment}")
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

from django.core.exceptions import ImproperlyConfigured
from django.db.models import Model, Q, QuerySet, TextChoices
from django.utils.html import format_html

from association.involvements.asking import EVER, Asking, Link, Period, QuestionError, build_days_filter
from association.involvements.asking import ORGANISATION as ORGANISATION
from association.involvements.asking import PERSON as PERSON
from association.involvements.columns import Summary
from association.involvements.criterion import Criterion
from association.involvements.events import Change, EventKind, Outcome
from cms.core.dated import active_on_q, ends_after_q, today
from cms.core.modules import is_available

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from association.involvements.year import Year, YearFacts


class Topic(TextChoices):
    """A choice of the thread's filter, which gathers several involvements."""

    NOTES = "notes", "Notes"
    EMAILS = "e-mails", "E-mails"
    MEETINGS = "reunions", "Réunions"
    TRAINING = "formations", "Formations"
    INVOICES = "factures", "Factures"
    ALERTS = "alertes", "Alertes"
    MEMBERSHIP = "adhesion", "Adhésion"
    ROLES = "fonctions", "Fonctions"
    CARE = "soins", "Offre de soins"
    OTHER = "autres", "Autres"
    CHANGES = "modifications", "Modifications"


class Line(TextChoices):
    """One of the five lines on which a record opens."""

    CALL = "call", "Qui appeler"
    OWED = "owed", "Reste dû"
    SEATS = "seats", "Sièges"
    GROUPS = "groups", "Groupes"
    OPEN = "open", "À suivre"


@dataclass(frozen=True)
class Action:
    """A link to something that the user may do."""

    label: str
    url: str


@dataclass(frozen=True)
class Sentence:
    """What is said of one row, in French. Each text is escaped, unless it comes from `format_html()`.

    Attributes:
        text: The fact, without its date, with a link to the row's own screen.
        details: More lines, such as the text of a note.
        status: The result of `status_tag()`.
        actions: What the user may do to this row.
    """

    text: str
    details: Sequence[str] = ()
    status: str = ""
    actions: Sequence[Action] = ()


@dataclass(frozen=True)
class Reading:
    """A record, which is a person or an organisation, and the user who reads it."""

    record: Any
    user: User

    @property
    def is_person(self) -> bool:
        return self.record._meta.label == PERSON

    @cached_property
    def keys_with_sites(self) -> list[int]:
        """The primary keys of the organisation and of its sites."""
        return [self.record.pk, *self.record.sites.order_by().values_list("pk", flat=True)]


class Involvement[Row: Model](Criterion):
    """The base class of the declarations. It is off while the module of its class or of its model is.

    Each one is also a condition of the lists: see `Criterion` for its qualifiers and its other attributes.

    Attributes:
        label: Its French name, in the plural.
        permissions: A user needs one of these, as on the screens of the app itself.
        person: The lookups from a row to a person. They may name annotations of `get_rows()`.
        organisation: The same for an organisation.
        asked_as: The code of another criterion whose condition finds these rows, if this one needs none.
        only_narrows: Whether its own `filter_by_record()` finds no row beyond those of these lookups.
            A record to which they lead from no row is then spared its query.
        start: The lookup of the date, or the time, of the row. Without one, it is not in the thread.
        end: The lookup of the exclusive end date, if a row lasts. The thread then tells its end too.
        recorded_at: The lookup of a time that orders the rows of one day, if `start` is a date.
        line: The line of the record that sums up the current rows.
        position: The rank of the involvement within its line and its topic, lowest first.
        related: What `describe()` reads, for `select_related()`.
        prefetched: The same for `prefetch_related()`.
        max_held: The number of current rows that « En cours » lists, if an action leads to them all.
        logged_as: The actions of the audit log that its rows tell, so that no change repeats them.
        covers: The other fields that it accounts for to the system check, as "app_label.Model.field".
        columns: What it adds to « Colonnes » and to the exports of the lists: see `columns.py`.
        outcomes: What each event can do to a row that is held, the usual outcome first.
        unaffected_by: The events that do nothing to it. Each event is here or in `outcomes`.
        carries_vote: Whether a row gives a vote. A person whose death or retirement is entered is told of it.
    """

    model: type[Row]
    permissions: tuple[str, ...]
    topic: Topic = Topic.OTHER
    person: tuple[str, ...] = ()
    organisation: tuple[str, ...] = ()
    asked_as = ""
    only_narrows = False
    start = ""
    end = ""
    recorded_at = ""
    line: Line | None = None
    position = 50
    related: tuple[str, ...] = ()
    prefetched: tuple[str, ...] = ()
    max_held: int | None = None
    logged_as: tuple[str, ...] = ()
    covers: tuple[str, ...] = ()
    columns: Sequence[Summary] = ()
    outcomes: Mapping[EventKind, Sequence[Outcome]] = {}
    unaffected_by: Set[EventKind] = frozenset()
    carries_vote = False

    def get_rows(self) -> QuerySet[Row]:
        """Return the rows of every record. Keep it light: `prepare()` adds what only sentences need."""
        return self.model._default_manager.all()

    def get_paths(self, reading: Reading) -> tuple[str, ...]:
        return self.person if reading.is_person else self.organisation

    def get_line(self, reading: Reading) -> Line | None:
        """Return `line`, unless the rows belong to another line on one kind of record."""
        return self.line

    def is_readable(self, reading: Reading) -> bool:
        """Return whether the user may know of this involvement on this record."""
        return any(reading.user.has_perm(permission) for permission in self.permissions)

    def filter_readable(self, rows: QuerySet[Row], user: User) -> QuerySet[Row]:
        """Filter to the rows that the app's own screens show to a user who has the permission."""
        return rows

    def filter_by_record(self, rows: QuerySet[Row], reading: Reading) -> QuerySet[Row]:
        """Filter to the rows of the record."""
        with_sites = self.includes_sites and not reading.is_person
        keys = reading.keys_with_sites if with_sites else [reading.record.pk]
        conditions = [(f"{path}__in", keys) for path in self.get_paths(reading)]
        return rows.filter(Q(*conditions, _connector=Q.OR))

    def get_current_filter(self) -> Q | None:
        """Return the filter for the rows that are still held or still open, or None if no row lasts."""
        return ends_after_q(today(), self.end) if self.end else None

    def get_held_filter(self, change: Change) -> Q | None:
        """Return the filter for the rows that a change finds still held, or None if no row lasts."""
        is_current = self.get_current_filter()
        if is_current is not None and self.end:
            return is_current & ends_after_q(change.on, self.end)
        return is_current

    def get_repeat_filter(self) -> Q | None:
        """Return the filter for the rows that other involvements tell too. Only their topic shows them."""
        return None

    def get_parts(self, reading: Reading) -> Sequence[Row]:
        """Return, oldest first, the record's periods of the rows that passed from one record to another.

        Each is a prepared copy of its row, with its own `start_on` and `last_day`, and is told in its place.
        It is only asked of a record that has some row.
        """
        return []

    def prepare(self, rows: QuerySet[Row], reading: Reading) -> QuerySet[Row]:
        """Add to the rows all that their sentences read, so that no sentence makes a query."""
        if self.related:
            rows = rows.select_related(*self.related)
        return rows.prefetch_related(*self.prefetched)

    def describe(self, row: Row, reading: Reading) -> Sentence:
        """Return the sentence of a row. It does not name the record on which it is read."""
        raise NotImplementedError

    def describe_end(self, row: Row, reading: Reading) -> Sentence:
        """Return the sentence that tells the end of a row in the thread."""
        return Sentence(format_html("Fin : {}", self.describe(row, reading).text))

    def summarise(self, rows: Sequence[Row], reading: Reading) -> list[str]:
        """Return the items of `line`, given the current rows. It is called even if there are none."""
        return [self.describe(row, reading).text for row in rows]

    def get_actions(self, reading: Reading) -> list[Action]:
        """Return what the user may do beside the current rows, such as adding one."""
        return []

    @property
    def can_be_current(self) -> bool:
        return self.get_current_filter() is not None

    @property
    def is_dated(self) -> bool:
        return bool(self.start)

    def is_condition(self, asking: Asking) -> bool:
        """Return whether the list has this condition, whoever asks."""
        return bool(self.person if asking.is_person else self.organisation) and not self.asked_as

    def is_askable(self, asking: Asking) -> bool:
        return self.is_readable(Reading(asking.model(), asking.user))

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Override this if `filter_by_record()` finds other rows than the paths lead to."""
        rows = self.filter_by_period(self.filter_readable(self.get_rows(), asking.user), period, asking)
        paths = self.person if asking.is_person else self.organisation
        other_paths = self.organisation if asking.is_person else self.person
        return [Link(rows, path, next(iter(other_paths), "")) for path in paths]

    def filter_by_period(self, rows: QuerySet[Row], period: Period, asking: Asking) -> QuerySet[Row]:
        """Filter to the rows that happened in a period, or that lasted during some of it."""
        if period.is_now:
            return self.filter_current(rows, asking)
        if not self.start:
            return rows
        if period == EVER and asking.is_today and self.can_be_current and not self.end:
            return rows  # A current row may be dated ahead, as a candidacy is by its election.
        first_day, last_day = period.get_bounds(asking.day)
        if first_day and not self.end:
            return rows.filter(build_days_filter(rows, self.start, first_day, last_day))
        has_started = build_days_filter(rows, self.start, None, last_day)
        if first_day:
            return rows.filter(has_started, ends_after_q(first_day, self.end))
        return rows.filter(has_started | Q((f"{self.start}__isnull", True)))

    def filter_current(self, rows: QuerySet[Row], asking: Asking) -> QuerySet[Row]:
        """Filter to the rows that hold on the day of a question. Without two dates, only today is known."""
        if self.start and self.end:
            rows = rows.filter(active_on_q(asking.day, self.start, self.end))
        elif not asking.is_today:
            raise QuestionError(f"« {self.label} » : ce qui est en cours n’est connu que pour aujourd’hui.")
        return rows.filter(self.get_current_filter() or Q()) if asking.is_today else rows

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        """Return what « Votre année avec le réseau » says, by member, in a constant number of queries."""
        return {}


_involvements: dict[str, Involvement] = {}
_exempt_fields: dict[str, str] = {}


def register[Declaration: type[Involvement]](declaration: Declaration) -> Declaration:
    """Register the decorated subclass of `Involvement`."""
    if declaration.code in _involvements:
        raise ImproperlyConfigured(f"The involvement {declaration.code} is declared twice.")
    _involvements[declaration.code] = declaration()
    return declaration


def declare_no_involvement(*fields: str, reason: str) -> None:
    """Declare that some fields refer to a person or an organisation, but tell nothing of their part.

    Args:
        fields: Their names, as "app_label.Model.field".
        reason: The explanation in English, for developers.
    """
    _exempt_fields.update(dict.fromkeys(fields, reason))


def get_exempt_fields() -> set[str]:
    return set(_exempt_fields)


def get_all_involvements() -> list[Involvement]:
    """Return every declaration by position, including those of the modules that are off."""
    return sorted(_involvements.values(), key=lambda involvement: involvement.position)


def get_involvements() -> list[Involvement]:
    """Return the declarations of the modules that are on, by position."""
    return [
        involvement
        for involvement in get_all_involvements()
        if is_available(involvement) and is_available(involvement.model)
    ]
