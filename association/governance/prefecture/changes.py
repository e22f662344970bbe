"""The changes still to declare, their deadline, and the decisions that prove them."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from operator import attrgetter

from dateutil.relativedelta import relativedelta
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from association.governance.bodies.signatories import SIGNING_BODY_KINDS
from association.governance.models import Body, DecisionRule, Mandate, PrefectureDeclaration, Resolution, Seat
from association.membership.models import FoundingText
from association.people.models import Person
from cms.core.dated import active_on_q, today
from cms.core.french import format_list, french_date
from cms.site.pages.models import NetworkSettings

DECLARATION_PERIOD = relativedelta(months=3)
#: A site that has recorded no declaration yet is asked about the changes of this last period.
LOOKBACK_PERIOD = relativedelta(years=1)
STATUTES_AMENDMENT = Q(
    Q(text__icontains="statuts") | Q(item__title__icontains="statuts"),
    state=Resolution.State.ADOPTED,
    item__regime=DecisionRule.Regime.EXTRAORDINARY,
    item__meeting__body__kind=Body.Kind.ASSEMBLY,
)


@dataclass(frozen=True, order=True)
class Change:
    """A change to declare. A declaration stores the `key` of those that it covers."""

    day: date
    key: str
    #: The mandate that starts, ends or changes office. None for an amendment of the statutes.
    mandate: Mandate | None = field(default=None, compare=False)

    @property
    def is_statutes(self) -> bool:
        return self.mandate is None

    @property
    def due_on(self) -> date:
        return self.day + DECLARATION_PERIOD


@dataclass(frozen=True)
class Statement:
    """A line of the file, with the changes that it tells."""

    heading: str
    details: str
    changes: Sequence[Change]


def get_officer_mandates() -> QuerySet[Mandate]:
    """Return the mandates of those who run the association: the holders on its board and executive board."""
    return Mandate.objects.filter(
        kind=Mandate.Kind.HOLDER, seat__body__kind__in=SIGNING_BODY_KINDS, seat__body__in_use=True
    ).select_related("person", "seat__body")


def get_pending_changes() -> list[Change]:
    """Return the changes that have taken effect, that no declaration covers and that its file would state.

    They are oldest first. A network that is not an association (GCS, GIP) has nothing to declare.
    """
    declarations = dict(PrefectureDeclaration.objects.values_list("declared_on", "change_keys"))
    since = min(today() - LOOKBACK_PERIOD, max(declarations, default=date.max))
    declared = {key for keys in declarations.values() for key in keys}
    changes = sorted(
        change
        for change in {*_get_officer_changes(since, declared), *_get_statutes_changes(since)}
        if since <= change.day <= today() and change.key not in declared
    )
    if not changes or not is_association():
        return []
    return sorted({change for statement in _get_statements(changes) for change in statement.changes})


def get_declaration_of(keys: Collection[str]) -> PrefectureDeclaration | None:
    """Return the latest declaration that covers one of these changes, if any."""
    declarations = PrefectureDeclaration.objects.all()
    return next((row for row in declarations if not set(row.change_keys).isdisjoint(keys)), None)


def is_association() -> bool:
    """Return whether the network is an association, as it is taken to be if its legal form is blank."""
    return not NetworkSettings.objects.exclude(legal_form__iregex="association|1901|^$").exists()


def _get_officer_changes(since: date, declared: Collection[str]) -> Iterator[Change]:
    for first, last in _get_terms(since):
        yield Change(first.start_on, f"start:{first.pk}", last)
        end_key = f"end:{last.pk}"
        # « Corriger » has taken back an end that was declared.
        resumption_key = f"resumed:{last.pk}"
        if resumption_key in declared:
            end_key = f"{end_key}:{last.end_on}"
        elif end_key in declared and last.is_active():
            yield Change(timezone.localdate(last.updated_at), resumption_key, last)
        if last.end_on:
            yield Change(last.end_on, end_key, last)
        day = last.seat.office_changed_on
        if day and first.start_on < day < (last.end_on or date.max):
            yield Change(day, f"office:{first.pk}:{day}", last)


def _get_terms(since: date) -> list[tuple[Mandate, Mandate]]:
    """Return the first and the last row of each recent term. They differ if it changed organisation."""
    rows = get_officer_mandates().filter(
        Q(end_on=None) | Q(end_on__gte=since) | Q(end_reason=Mandate.EndReason.MOVED)
    )
    terms: dict[tuple, tuple[Mandate, Mandate]] = {}
    for row in rows.order_by("start_on"):
        first, _ = terms.pop((row.seat_id, row.person_id, row.start_on), (row, row))
        is_continued = row.end_reason == Mandate.EndReason.MOVED
        key = (row.seat_id, row.person_id, row.end_on) if is_continued else (row.pk,)
        terms[key] = (first, row)
    return list(terms.values())


def _get_statutes_changes(since: date) -> Iterator[Change]:
    """Yield the amendments that an assembly voted, and the new versions of the statutes."""
    statutes = FoundingText.objects.filter(kind=FoundingText.Kind.STATUTES)
    versions = statutes.filter(
        Exists(statutes.filter(adopted_on__lt=OuterRef("adopted_on"))), adopted_on__gte=since
    )
    votes = Resolution.objects.filter(STATUTES_AMENDMENT, item__meeting__starts_at__date__gte=since)
    days = versions.order_by().values_list("adopted_on", flat=True)
    vote_days = votes.order_by().values_list("item__meeting__starts_at__date", flat=True)
    for day in days.union(vote_days).order_by():
        yield Change(day, f"statutes:{day}")


def describe_subject(changes: Sequence[Change]) -> str:
    """Return the subject of a declaration that covers these changes."""
    return {
        (True, True): "Changement de dirigeants et modification des statuts",
        (True, False): "Changement de dirigeants",
        (False, True): "Modification des statuts",
        (False, False): "Autre déclaration",
    }[any(not change.is_statutes for change in changes), any(change.is_statutes for change in changes)]


def summarise_changes(changes: Sequence[Change]) -> list[tuple[str, str]]:
    """Return what the changes amount to, as (heading, details)."""
    return [(statement.heading, statement.details) for statement in _get_statements(changes)]


def _get_statements(changes: Sequence[Change]) -> list[Statement]:
    """Return what the file states: who comes, stays or leaves, the offices and the statutes.

    Somebody who is re-elected is named once, although one mandate ended and another started.
    """
    mandates = {change: change.mandate for change in changes if change.mandate}
    current = set(get_officer_mandates().filter(active_on_q()))
    started = {row for change, row in mandates.items() if change.key.startswith(("start:", "resumed:"))}
    ended = {row for change, row in mandates.items() if change.key.startswith("end:")}
    in_office = {mandate.person for mandate in current}
    in_office_before = {mandate.person for mandate in (current - started) | ended}
    re_elected = {
        new.person
        for new in started & current
        if any(old.person == new.person and old.seat.body == new.seat.body for old in ended)
    }
    relieved = {
        row.person
        for change, row in mandates.items()
        if change.key.startswith("office:") and not row.seat.office
    }
    groups = [
        ("Entrée en fonction", in_office - in_office_before),
        ("Mandat renouvelé", re_elected),
        ("Fin des fonctions", in_office_before - in_office),
        ("Siège désormais sans fonction", relieved & in_office),
    ]
    statements = []
    for heading, people in groups:
        if causes := [change for change, row in mandates.items() if row.person in people]:
            statements.append(Statement(heading, _format_names(people), causes))
    for office in Seat.Office:
        if causes := [change for change, row in mandates.items() if row.seat.office == office]:
            holders = {mandate.person for mandate in current if mandate.seat.office == office}
            details = _format_names(holders) if holders else "Fonction vacante"
            statements.append(Statement(office.label, details, causes))
    for change in changes:
        if change.is_statutes:
            statements.append(Statement("Statuts", f"Modifiés le {french_date(change.day)}", [change]))
    return statements


def _format_names(people: Iterable[Person]) -> str:
    return format_list(str(person) for person in sorted(people, key=attrgetter("search_text")))


def get_supporting_decisions(changes: Sequence[Change]) -> QuerySet[Resolution]:
    """Return the elections, co-options and amendments decided on the days of these changes."""
    elections = Q(state=Resolution.State.PROCLAIMED, seats__body__kind__in=SIGNING_BODY_KINDS)
    co_options = Q(state=Resolution.State.ADOPTED, text__icontains="coopt")
    decisions = Resolution.objects.filter(
        elections | co_options | STATUTES_AMENDMENT,
        item__meeting__starts_at__date__in={change.day for change in changes},
    )
    decisions = decisions.distinct().select_related("item__meeting__body")
    return decisions.order_by("item__meeting__opened_at", "item__meeting", "item__order", "order", "pk")
