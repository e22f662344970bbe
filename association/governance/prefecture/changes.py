"""The changes still to declare, their deadline, and the decisions that prove them."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from operator import attrgetter

from dateutil.relativedelta import relativedelta
from django.db.models import Exists, OuterRef, Q, QuerySet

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


def get_officer_mandates() -> QuerySet[Mandate]:
    """Return the mandates of those who run the association: the holders on its board and executive board."""
    return Mandate.objects.filter(
        kind=Mandate.Kind.HOLDER, seat__body__kind__in=SIGNING_BODY_KINDS, seat__body__in_use=True
    ).select_related("person", "seat__body")


def get_pending_changes() -> list[Change]:
    """Return the changes that have taken effect and that no declaration covers, oldest first.

    A network that is not an association (GCS, GIP) has nothing to declare to the préfecture.
    """
    declarations = dict(PrefectureDeclaration.objects.values_list("declared_on", "change_keys"))
    since = min(today() - LOOKBACK_PERIOD, max(declarations, default=date.max))
    declared = {key for keys in declarations.values() for key in keys}
    changes = sorted(
        change
        for change in {*_get_officer_changes(since), *_get_statutes_changes(since)}
        if since <= change.day <= today() and change.key not in declared
    )
    if changes and not is_association():
        return []
    return changes


def is_association() -> bool:
    """Return whether the network is an association, as it is taken to be if its legal form is blank."""
    return not NetworkSettings.objects.exclude(legal_form__iregex="association|1901|^$").exists()


def _get_officer_changes(since: date) -> Iterator[Change]:
    recent = Q(start_on__gte=since) | Q(end_on__gte=since) | Q(seat__office_changed_on__gte=since)
    for mandate in get_officer_mandates().filter(recent):
        yield Change(mandate.start_on, f"start:{mandate.pk}", mandate)
        if mandate.end_on:
            yield Change(mandate.end_on, f"end:{mandate.pk}", mandate)
        if (day := mandate.seat.office_changed_on) and mandate.is_active(day) and day != mandate.start_on:
            yield Change(day, f"office:{mandate.pk}:{day}", mandate)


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
    """Return what the changes amount to, as (heading, details): who comes, stays or leaves, and the offices.

    Somebody who is re-elected is named once, although one mandate ended and another started.
    """
    keys = {change.key for change in changes}
    changed = {change.mandate for change in changes if change.mandate}
    current = set(get_officer_mandates().filter(active_on_q()))
    started = {mandate for mandate in changed if f"start:{mandate.pk}" in keys}
    ended = {mandate for mandate in changed if f"end:{mandate.pk}" in keys}
    in_office = {mandate.person for mandate in current}
    in_office_before = {mandate.person for mandate in (current - started) | ended}
    re_elected = {
        new.person
        for new in started & current
        if any(old.person == new.person and old.seat.body == new.seat.body for old in ended)
    }
    groups = [
        ("Entrée en fonction", in_office - in_office_before),
        ("Mandat renouvelé", re_elected),
        ("Fin des fonctions", in_office_before - in_office),
    ]
    summary = [(heading, _format_names(people)) for heading, people in groups if people]
    for office in Seat.Office:
        if any(mandate.seat.office == office for mandate in changed):
            holders = {mandate.person for mandate in current if mandate.seat.office == office}
            summary.append((office.label, _format_names(holders) if holders else "Fonction vacante"))
    for change in changes:
        if change.is_statutes:
            summary.append(("Statuts", f"Modifiés le {french_date(change.day)}"))
    return summary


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
