"""Back-office list and detail pages for dues and rates. The call of a whole year is in call.py."""

from collections import defaultdict
from collections.abc import Iterable
from decimal import Decimal
from typing import Any

import django_filters
from django.db.models import Case, Max, QuerySet, When
from django.db.models.lookups import LessThan
from django.http import QueryDict
from django.urls import path, reverse
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column, Table
from wagtail.admin.widgets.button import Button, HeaderButton

from association.finance.backoffice.actions import RecordPaymentView, RemindView
from association.finance.backoffice.invoices import get_reminder_url, origin_finders
from association.finance.models import Invoice
from association.finance.querysets import build_deadline
from association.finance.rules import Source
from association.membership.dues.backoffice import call, dues_actions
from association.membership.dues.rules import DueState
from association.membership.dues.services.arrears import get_voting_right
from association.membership.models import College, Due, DuesRate
from association.organisations.backoffice.filters import get_used_departments
from association.organisations.models import Organisation
from cms.backoffice import detail_buttons
from cms.backoffice.bars import BarPart, SummaryBar
from cms.backoffice.display import AbsoluteDateColumn, EuroColumn, Tone, link_to_record, tone_by
from cms.backoffice.filters import CHECKBOXES, RelatedRecordsFilter, checkbox_filter
from cms.backoffice.mail.undelivered import UndeliveredStatusColumn, get_undelivered_notices, with_email_state
from cms.backoffice.search import Number
from cms.backoffice.views.inspection import Notice, RecordInspectView, build_action_button
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import ZERO_EUROS, euros, format_list, round_to_cents


class DueInspectView(RecordInspectView):
    def get_header_title(self):
        return f"{self.object.membership}, {self.object.year}"

    def get_summary(self):
        due = self.object
        return f"{format_state(due)} · reste {euros(due.outstanding)} sur {euros(due.net_amount)}"

    def get_notices(self):
        due = self.object
        undelivered = get_undelivered_notices(due.invoice) if due.state in DueState.unsettled() else []
        return [*undelivered, *get_arrears_notices(due.debtor)]

    def get_action_buttons(self):
        """Offer the usual actions of the invoice first: recording a payment and reminding."""
        invoice = Invoice.objects.with_balance().filter(due=self.object).first()
        invoice_buttons = [
            build_action_button(
                view, reverse(f"invoice:{view.slug}", args=[invoice.pk]), view.is_next_step(invoice)
            )
            for view in (RecordPaymentView, RemindView)
            if invoice and view.is_available(self.request.user, invoice)
        ]
        return [*invoice_buttons, *super().get_action_buttons()]

    def get_sections(self):
        due_fields = [("Adhérent", lambda due: link_to_record(due.membership))]
        if self.object.transferred_to:
            due_fields.append(("Facturée après la fusion à", "transferred_to"))
        due_fields += ["year", "college", ("Tarif", format_amount)]
        if self.object.bracket:
            due_fields.append("bracket")
        due_fields += [
            ("Réduction", format_reduction),
            "reduction_reason",
            ("Reçu", lambda due: euros(due.paid)),
            ("Reste dû", lambda due: euros(due.outstanding)),
        ]
        call_fields = [
            ("Document et paiements", lambda due: link_to_record(due.invoice) if due.invoice else None),
            ("Appels précédents", get_earlier_calls),
            ("Appelée le", "called_on"),
            ("Échéance", "deadline"),
            ("Dernière relance", lambda due: due.invoice.reminded_on if due.invoice else None),
        ]
        return [
            self.build_fields_section("Cotisation", due_fields),
            self.build_fields_section("Appel", call_fields),
        ]


@detail_buttons.register
def due_buttons(record, user) -> list[Button]:
    """Return the links from a call for dues to its due and, after a rejection, to its replacement."""
    if not isinstance(record, Invoice) or not user.has_perm("membership.view_due"):
        return []
    due = getattr(record, "due", None)
    if due is None:
        return []
    buttons = [Button("Voir la cotisation", url=due.get_backoffice_url(), icon_name="tag")]
    view = dues_actions.ReissueCallView
    if record.rejected_on and view.is_available(user, Due.objects.with_balance().get(pk=due.pk)):
        buttons.append(Button(view.label, url=reverse("due:refaire", args=[due.pk]), icon_name=view.icon))
    return buttons


def get_arrears_notices(organisation: Organisation) -> list[Notice]:
    """Return a notice about an organisation's overdue dues and right to vote, if any due is overdue."""
    voting_right = get_voting_right(organisation=organisation)
    if not voting_right.overdue:
        return []
    return [Notice(voting_right.explanation, "info" if voting_right.may_vote else "warning")]


def get_earlier_calls(due: Due) -> list[Invoice]:
    return list(Invoice.objects.filter(transferred_to__due=due)) if due.transferred_to else []


def format_brackets(rate: DuesRate) -> str:
    return rate.describe_amounts() if rate.bracket_field else ""


def format_amount(due: Due) -> str:
    return euros(due.amount)


def format_reduction(due: Due) -> str:
    return euros(due.amount - due.net_amount) if due.net_amount < due.amount else ""


def format_state(due: Due) -> str:
    return DueState(due.state).label


get_due_tone = tone_by(
    "state",
    info=[DueState.TO_CALL],
    success=[DueState.PAID],
    warning=[DueState.CALLED, DueState.PARTLY],
    danger=[DueState.LATE],
)


def get_year_choices() -> list[tuple[int, str]]:
    due_years = Due.objects.order_by("-year").values_list("year", flat=True).distinct()
    return [(year, str(year)) for year in due_years]


class DueFilterSet(WagtailFilterSet):
    year = django_filters.MultipleChoiceFilter(label="Année", choices=get_year_choices, widget=CHECKBOXES)
    unpaid = checkbox_filter("Impayées", "filter_unpaid")
    state = django_filters.MultipleChoiceFilter(label="Statut", choices=DueState, widget=CHECKBOXES)
    college = RelatedRecordsFilter(label="Collège", queryset=lambda request: College.objects.all())
    department = RelatedRecordsFilter(
        label="Département",
        field_name="membership__organisation__department",
        queryset=get_used_departments,
    )
    received = checkbox_filter("Avec paiement", "filter_received")

    class Meta:
        model = Due
        fields: list[str] = []

    def filter_unpaid(self, queryset, name, value):
        return queryset.filter(pk__in=Due.objects.owed().order_by().values("pk")) if value else queryset

    def filter_received(self, queryset, name, value):
        return queryset.filter(paid_sum__gt=0) if value else queryset


#: The filters that choose the dues of the bar. Its parts then set the others.
BAR_FILTERS = ("year", "college", "department")


class DueIndexView(RecordIndexView):
    def setup(self, request, *args, **kwargs):
        """Open on this year or, until it has dues, on the last one that has. Any parameter prevents it."""
        if not request.GET:
            year = Due.objects.filter(year__lte=today().year).aggregate(last=Max("year"))["last"]
            request.GET = QueryDict(f"year={year}" if year else "")
        super().setup(request, *args, **kwargs)

    @property
    def active_filters(self):
        """The filters in force. Removing the last one leaves an empty search, which lists every year."""
        return [
            chip._replace(removed_filter_url=f"{self.index_url}?q=")
            if chip.removed_filter_url == self.index_url
            else chip
            for chip in super().active_filters
        ]

    @property
    def header_buttons(self):
        buttons = []
        if self.user_has_permission("manage"):
            buttons.append(
                HeaderButton(
                    "Appeler les cotisations", url=reverse("due:call"), icon_name="mail", priority=10
                )
            )
        can_remind = self.request.user.has_perm("finance.manage_invoice")
        if can_remind and (url := get_reminder_url(Source.DUES)):
            buttons.append(HeaderButton("Relancer les retards", url=url, icon_name="mail", priority=20))
        return [*buttons, *super().header_buttons]

    def get_table(self, object_list: Iterable[Any]) -> Table:
        """Name the debtors only on a page where one of them is not the member."""
        table = super().get_table(object_list)
        if "columns" not in self.request.GET and not any(due.transferred_to for due in object_list):
            table.columns.pop("debtor", None)
        return table

    def get_bar_dues(self) -> QuerySet:
        dues = Due.objects.with_balance()
        for name in BAR_FILTERS:
            dues = self.filters.filters[name].filter(dues, self.filters.form.cleaned_data[name])
        return dues

    def get_summary_bar(self) -> SummaryBar | None:
        if self.filter_errors or not self.filters.is_valid():
            return None
        rows = (
            self.get_bar_dues().order_by().values_list("pk", "year", "state", "paid_sum", "outstanding_sum")
        )
        years = set()
        paid = ZERO_EUROS
        outstanding: dict[str, Decimal] = defaultdict(Decimal)
        for _, year, state, paid_sum, outstanding_sum in rows:
            years.add(str(year))
            paid += round_to_cents(paid_sum)
            outstanding[state] += round_to_cents(outstanding_sum)
        if not years:
            return None
        pending = outstanding[DueState.CALLED] + outstanding[DueState.PARTLY]
        late = outstanding[DueState.LATE]
        parts = [
            self.build_bar_part("Payé", paid, Tone.SUCCESS, received=["yes"]),
            self.build_bar_part("Attendu", pending, Tone.WARNING, state=[DueState.CALLED, DueState.PARTLY]),
            self.build_bar_part("En retard", late, Tone.DANGER, state=[DueState.LATE]),
        ]
        if to_call := outstanding[DueState.TO_CALL]:
            parts.append(self.build_bar_part("À appeler", to_call, Tone.INFO, state=[DueState.TO_CALL]))
        return SummaryBar(f"Appelé pour {format_list(sorted(years))} : {euros(paid + pending + late)}", parts)

    def build_bar_part(self, label: str, amount: Decimal, tone: Tone, **filters: list[str]) -> BarPart:
        query = {name: self.request.GET.getlist(name) for name in BAR_FILTERS} | filters
        url = reverse("due:index", query=query)
        is_current = all(self.request.GET.getlist(name) == values for name, values in filters.items())
        return BarPart(label, euros(amount), int(amount * 100), url, tone, is_current)

    def export_rows(self, queryset):
        """Yield the rows of the list, followed by a row of totals."""
        amount = ZERO_EUROS
        paid = ZERO_EUROS
        outstanding = ZERO_EUROS
        for due in queryset:
            amount += due.net_amount
            paid += due.paid
            outstanding += due.outstanding
            yield from super().export_rows([due])
        totals = ["", "Total", "", "", "", amount, paid, outstanding]
        padding = [""] * (len(self.viewset.export) - len(totals))
        yield totals + padding


class DueViewSet(RecordViewSet):
    """The dues viewset. It has no add or edit form: dues change only through the action views."""

    model = Due
    import_format_name = "memberships"
    icon = "tag"
    add_enabled = False
    edit_enabled = False
    index_view_class = DueIndexView
    inspect_view_class = DueInspectView
    filterset_class = DueFilterSet
    search_fields = ("membership__organisation__search_text", "invoice__organisation__search_text")
    search_numbers = (Number.stored_in("invoice__number"),)
    search_order = 90
    ordering = ("urgency", "-year", "membership__organisation__search_text", "pk")
    transitions = dues_actions.DUE_ACTION_VIEWS
    form_fields = []
    list_display = [
        "membership",
        Column("year", label="Année", sort_key="year", classname="bo-wide"),
        Column("college", label="Collège", accessor="college.short_name", classname="bo-wide"),
        EuroColumn("amount", label="Montant", accessor="net_amount", sort_key="amount", classname="bo-wide"),
        EuroColumn("paid", label="Reçu", accessor=lambda due: due.paid or None, classname="bo-wide"),
        EuroColumn("outstanding", label="Reste dû", accessor=lambda due: due.outstanding or None),
        Column("debtor", label="Débiteur", accessor=lambda due: due.transferred_to or ""),
        AbsoluteDateColumn(
            "due_on", label="Échéance", accessor="deadline", sort_key="deadline", classname="bo-wide"
        ),
        UndeliveredStatusColumn(
            "state_label",
            label="Statut",
            accessor=format_state,
            sort_key="state",
            tone=get_due_tone,
            is_pending=lambda due: due.outstanding,
        ),
    ]
    export = [
        ("Référence", "membership.organisation.reference"),
        ("Adhérent", "membership.organisation.display_name"),
        ("Année", "year"),
        ("Collège", "college.name"),
        ("Statut", format_state),
        ("Montant", "net_amount"),
        ("Reçu", "paid"),
        ("Reste dû", "outstanding"),
        ("Appelée le", "called_on"),
        ("Échéance", "deadline"),
        ("N° de l’appel", lambda due: due.invoice.number if due.invoice else None),
        ("Motif de la réduction", "reduction_reason"),
        ("Débiteur", "debtor.display_name"),
        ("Référence du débiteur", "debtor.reference"),
    ]

    def get_queryset(self, request):
        dues = Due.objects.with_balance().select_related(
            "membership__organisation", "college", "invoice__organisation"
        )
        # Late dues come first, then the other unpaid ones, then those that are settled.
        urgency = Case(
            When(outstanding_sum__lte=0, then=2),
            When(LessThan(build_deadline("invoice__"), today()), then=0),
            default=1,
        )
        return with_email_state(dues.alias(urgency=urgency), "invoice")

    def get_urlpatterns(self):
        view = self.construct_view
        return [
            *super().get_urlpatterns(),
            path("annee/", view(call.YearToCallView), name="call"),
            path("annee/<int:year>/", view(call.RatesView), name="rates"),
            path("annee/<int:year>/appeler/", view(call.CallAllView), name="call_all"),
            path("annee/<int:year>/engagements/", view(call.AskOrderNumbersView), name="order_numbers"),
        ]


class DuesRateIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        if not self.request.user.has_perm("membership.manage_due"):
            return []
        return [HeaderButton("Fixer les tarifs", url=reverse("due:call"), icon_name="edit")]


class DuesRateViewSet(RecordViewSet):
    """The rates of all years, to read. They are set in the grid of `call.RatesView`."""

    model = DuesRate
    icon = "list-ol"
    add_enabled = False
    edit_enabled = False
    index_view_class = DuesRateIndexView
    select_related = ("college", "bracket_field")
    ordering = ("-year", "college__order", "pk")
    list_filter = ["year", "college"]
    form_fields = []
    list_display = [
        "college",
        Column("year", label="Année", sort_key="year"),
        EuroColumn("amount", label="Montant", sort_key="amount"),
        Column("brackets", label="Tranches", accessor=format_brackets, classname="bo-wide"),
        Column("decision", label="Décision", classname="bo-wide"),
    ]
    sections = [("Montant", ["college", "year", ("Montant", DuesRate.describe_amounts), "decision"])]
    export = [
        ("Année", "year"),
        ("Collège", "college.name"),
        ("Montant", "amount"),
        ("Tranches", format_brackets),
        ("Décision", "decision"),
    ]


due_viewset = DueViewSet()
dues_rate_viewset = DuesRateViewSet()
origin_finders[Source.DUES] = lambda invoice: Due.objects.filter(
    invoice=invoice.transferred_to_id or invoice.pk
).first()
