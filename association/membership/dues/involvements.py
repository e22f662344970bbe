"""What an organisation's record tells of its dues. None is told beside its call, which is an invoice."""

from collections.abc import Sequence
from datetime import date
from functools import cached_property, lru_cache, partial

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.db.models.expressions import RawSQL
from django.db.models.functions import Coalesce, TruncDate
from django.urls import reverse
from django.utils.html import format_html

from association.finance.customer_accounts import Account
from association.finance.involvements import VIEW_PERMISSION, Outstanding, describe_absorbed, describe_owed
from association.finance.models import Invoice
from association.finance.querysets import WHOLE_LEDGER_PERMISSION
from association.involvements.asking import Asking, Link, Period, build_days_filter
from association.involvements.events import ORGANISATION_EVENTS, Change
from association.involvements.qualifiers import Case, Cases, YearRange
from association.involvements.registry import Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.sentences import offer_transitions
from association.involvements.year import Year, YearFacts
from association.membership import year_facts
from association.membership.dues.outcomes import (
    CancelLaterDue,
    SettleDue,
    SettleUnaskedDues,
    get_unasked_dues,
)
from association.membership.dues.rules import DueState
from association.membership.dues.services.leaving import UnpaidDuesOutcome, get_unpaid_dues
from association.membership.models import Due, Membership
from association.membership.outcomes import ENDINGS
from association.questions.keys import compile_keys
from cms.backoffice.display import link_to_record, status_tag
from cms.backoffice.link_permissions import link_if_allowed
from cms.core.dated import get_last_day
from cms.core.french import euros


def build_state_filter(state: DueState, asking: Asking) -> Q:
    return Q(pk__in=Due.objects.in_state(state, on=asking.on).values("pk"))


@lru_cache(maxsize=16)
def select_unpaid(on: date | None) -> RawSQL | None:
    """Return the subquery of the unpaid dues. It is kept, because building it takes as long as running it."""
    dues = Due.objects.exclude(invoice__in=Invoice.objects.paid_at_once(on).values("pk"))
    return compile_keys([Link(dues.owed(on), "pk")])


STATES = {
    "unpaid": Case("Impayée", lambda asking: Q(pk__in=select_unpaid(asking.on))),
    **{state.value: Case(state.label, partial(build_state_filter, state)) for state in DueState},
}


class DueInvolvement(Involvement[Due]):
    model = Due
    permissions = ("membership.view_due",)
    topic = Topic.INVOICES
    includes_sites = False
    #: `OpenDues` says what the end of a membership does to a due, called or not.
    unaffected_by = ORGANISATION_EVENTS

    def describe(self, row: Due, reading: Reading) -> Sentence:
        from association.membership.dues.backoffice.dues import format_state, get_due_tone
        from association.membership.dues.backoffice.dues_actions import CallDueView

        text = format_html("{} : {}", link_to_record(row, f"Cotisation {row.year}"), euros(row.net_amount))
        if row.debtor != reading.record:
            return Sentence(text, [format_html("Reprise par « {} »", link_to_record(row.debtor))])
        details: list[str] = []
        if row.membership.organisation != reading.record:
            details.append(format_html("Reprise de « {} »", link_to_record(row.membership.organisation)))
        if row.reduction_reason:
            details.append(f"Réduction : {row.reduction_reason}")
        if row.paid and row.outstanding:
            details.append(f"Reçu {euros(row.paid)}, reste {euros(row.outstanding)}")
        status = status_tag(format_state(row), get_due_tone(row))
        return Sentence(text, details, status, offer_transitions("due", row, [CallDueView], reading))


@register
class UncalledDues(DueInvolvement):
    """The dues that have no invoice: those that await their call, which are current, and the exempt ones."""

    code = "uncalled_due"
    label = "Cotisations à appeler"
    asked_as = "due"
    organisation = ("membership__organisation",)
    start = "created_at"
    position = 30

    def get_rows(self) -> QuerySet[Due]:
        return Due.objects.filter(invoice=None)

    @cached_property
    def is_to_call(self) -> Q:
        return Q(Exists(Due.objects.filter(pk=OuterRef("pk")).to_call()))

    def get_current_filter(self) -> Q:
        return self.is_to_call

    def get_held_filter(self, change: Change) -> Q | None:
        return None if change.kind in ENDINGS else self.is_to_call

    def prepare(self, rows: QuerySet[Due], reading: Reading) -> QuerySet[Due]:
        return rows.uncalled().select_related("membership__organisation")  # type: ignore[attr-defined]

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        """Answer for all the dues, since whoever may read any of them reads this involvement."""
        return year_facts.get_dues_facts(year)


@register
class CalledDues(DueInvolvement):
    """The dues that were called, for a user who may not read their invoices.

    Its condition is for whoever reads dues, and finds them all, called or not, under their debtor.
    """

    code = "due"
    label = "Cotisations"
    noun = "une cotisation"
    qualifiers = (
        Cases("state", "Statut", STATES),
        YearRange("year", "Année", "year"),
        Outstanding("outstanding", "Reste dû, en euros", "outstanding_sum"),
    )
    organisation = ("membership__organisation", "invoice__organisation")
    start = "invoice__issued_on"
    line = Line.OWED
    position = 5

    def get_rows(self) -> QuerySet[Due]:
        return Due.objects.filter(invoice__isnull=False)

    def is_readable(self, reading: Reading) -> bool:
        reads_calls = reading.user.has_perms([VIEW_PERMISSION, WHOLE_LEDGER_PERMISSION])
        return super().is_readable(reading) and not reads_calls

    def is_askable(self, asking: Asking) -> bool:
        return asking.user.has_perms(self.permissions)

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        dues = Due.objects.annotate(
            dated_on=Coalesce("invoice__issued_on", TruncDate("created_at")),
            debtor_key=Coalesce("invoice__organisation", "membership__organisation"),
        )
        is_in_period = build_days_filter(dues, "dated_on", *period.get_bounds(asking.day))
        return [Link(dues.filter(is_in_period), "debtor_key")]

    def prepare(self, rows: QuerySet[Due], reading: Reading) -> QuerySet[Due]:
        dues = rows.with_balance()  # type: ignore[attr-defined]
        return dues.select_related("membership__organisation", "invoice__organisation")

    def summarise(self, rows: Sequence[Due], reading: Reading) -> list[str]:
        organisation = reading.record
        ledger = Account.of_dues()
        account = ledger.for_organisation(organisation)
        owed = describe_owed(account, "les cotisations")
        if account.owed:
            url = reverse("due:index", query={"unpaid": "yes", "q": str(organisation)})
            owed = format_html("{} · {}", owed, link_if_allowed(url, "Détail"))
        items = [owed]
        if account.credit:
            items.append(f"Trop-perçu sur les cotisations : {euros(account.credit)}")
        absorbed = ledger.get_absorbed_accounts(organisation)
        return items + [describe_absorbed(body, part) for body, part in absorbed.items()]


@register
class OpenDues(DueInvolvement):
    """The dues that the end of a membership must settle. Only an event lists them.

    What was chosen for one thus still holds if it is called before the day of a planned end.
    """

    code = "open_due"
    label = "Cotisations à solder"
    asked_as = "due"
    organisation = ("membership__organisation", "invoice__organisation")
    position = 30
    outcomes = dict.fromkeys(ENDINGS, (CancelLaterDue(), *map(SettleDue, UnpaidDuesOutcome)))
    unaffected_by = ORGANISATION_EVENTS - ENDINGS

    def get_held_filter(self, change: Change) -> Q | None:
        if change.kind not in ENDINGS:
            return None
        is_later = Q(membership__organisation=change.record, year__gt=get_last_day(change.on).year)
        return is_later | Q(pk__in=get_unpaid_dues(change.record).values("pk"))

    def prepare(self, rows: QuerySet[Due], reading: Reading) -> QuerySet[Due]:
        dues = rows.with_balance()  # type: ignore[attr-defined]
        return dues.select_related("membership__organisation", "invoice__organisation").order_by("year", "pk")


@register
class UnaskedDues(Involvement[Membership]):
    """The dues that were never prepared for a member, and so have no row. Only an event lists them."""

    code = "unasked_due"
    label = "Cotisations jamais demandées"
    asked_as = "due"  # They are the members without a due of some year.
    model = Membership
    permissions = DueInvolvement.permissions
    topic = Topic.INVOICES
    organisation = ("organisation",)
    includes_sites = False
    position = 31
    outcomes = dict.fromkeys(ENDINGS, tuple(map(SettleUnaskedDues, UnpaidDuesOutcome)))
    unaffected_by = ORGANISATION_EVENTS - ENDINGS

    def get_held_filter(self, change: Change) -> Q | None:
        if change.kind not in ENDINGS:
            return None
        memberships = change.record.memberships.filter(Q(ended_on=None) | Q(ended_on__gte=change.on))
        return Q(pk__in=[membership.pk for membership in memberships if get_unasked_dues(membership, change)])

    def describe(self, row: Membership, reading: Reading) -> Sentence:
        return Sentence("Cotisation qui ne lui a pas été demandée")
