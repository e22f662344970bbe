"""Back-office list and detail pages for dues and rates. The yearly summary is in dues_year.py."""

import django_filters
from django.urls import path, reverse
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import Button, HeaderButton

from association.finance.backoffice.actions import RecordPaymentView, RemindView
from association.finance.backoffice.invoices import origin_finders
from association.finance.models import Invoice
from association.finance.rules import Source
from association.membership.dues.backoffice import dues_actions, dues_year
from association.membership.dues.rules import DueState
from association.membership.dues.services.arrears import get_voting_right
from association.membership.dues.services.dues import get_dues_to_call
from association.membership.models import College, Due, DuesRate
from association.organisations.backoffice.filters import get_used_departments
from association.organisations.models import Organisation
from cms.backoffice import detail_buttons
from cms.backoffice.display import AbsoluteDateColumn, EuroColumn, link_to_record, tone_by
from cms.backoffice.filters import CHECKBOXES, RelatedRecordsFilter, checkbox_filter
from cms.backoffice.mail.undelivered import UndeliveredStatusColumn, get_undelivered_notices, with_email_state
from cms.backoffice.search import Number
from cms.backoffice.views.inspection import Notice, RecordInspectView, build_action_button
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import ZERO_EUROS, euros


class DueInspectView(RecordInspectView):
    def get_header_title(self):
        return f"{self.object.membership}, {self.object.year}"

    def get_summary(self):
        due = self.object
        return f"{format_state(due)} · reste {euros(due.outstanding)} sur {euros(due.net_amount)}"

    def get_notices(self):
        due = self.object
        undelivered = get_undelivered_notices(due.invoice) if due.state in DueState.unsettled() else []
        return [*undelivered, *get_arrears_notices(due.membership.organisation)]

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
            ("Appelée le", "called_on"),
            ("Échéance", "due_on"),
            ("Dernière relance", lambda due: due.invoice.reminded_on if due.invoice else None),
        ]
        return [
            self.build_fields_section("Cotisation", due_fields),
            self.build_fields_section("Appel", call_fields),
        ]


@detail_buttons.register
def due_buttons(record, user) -> list[Button]:
    """Return the link from a call for dues to its due."""
    if not isinstance(record, Invoice) or not user.has_perm("membership.view_due"):
        return []
    due = getattr(record, "due", None)
    return [Button("Voir la cotisation", url=due.get_backoffice_url(), icon_name="tag")] if due else []


def get_arrears_notices(organisation: Organisation) -> list[Notice]:
    """Return a notice about an organisation's overdue dues and right to vote, if any due is overdue."""
    voting_right = get_voting_right(organisation=organisation)
    if not voting_right.overdue:
        return []
    return [Notice(voting_right.explanation, "info" if voting_right.may_vote else "warning")]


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

    class Meta:
        model = Due
        fields: list[str] = []

    def filter_unpaid(self, queryset, name, value):
        return queryset.filter(pk__in=Due.objects.owed().order_by().values("pk")) if value else queryset


def get_year_to_call() -> int:
    """Return the current year or, once all its dues are called, the next one."""
    year = today().year
    is_called = Due.objects.filter(year=year).exists() and not get_dues_to_call(year).exists()
    return year + 1 if is_called else year


class DueIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        board = HeaderButton("Tableau de l’année", url=reverse("due:board"), icon_name="table")
        buttons = [*super().header_buttons, board]
        if self.user_has_permission("manage"):
            url = reverse("due:year", args=[get_year_to_call()])
            buttons.append(HeaderButton("Appeler les cotisations", url=url, icon_name="mail"))
        return buttons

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
    search_fields = ("membership__organisation__search_text",)
    search_numbers = (Number.stored_in("invoice__number"),)
    search_order = 90
    ordering = ("-year", "membership__organisation__search_text", "pk")
    transitions = dues_actions.DUE_ACTION_VIEWS
    form_fields = []
    list_display = [
        "membership",
        Column("year", label="Année", sort_key="year", classname="bo-wide"),
        Column("college", label="Collège", accessor="college.short_name", classname="bo-wide"),
        EuroColumn("amount", label="Montant", accessor="net_amount", sort_key="amount", classname="bo-wide"),
        EuroColumn("paid", label="Reçu", accessor=lambda due: due.paid or None, classname="bo-wide"),
        EuroColumn("outstanding", label="Reste dû", accessor=lambda due: due.outstanding or None),
        AbsoluteDateColumn("due_on", label="Échéance", sort_key="due_on", classname="bo-wide"),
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
        ("Échéance", "due_on"),
        ("N° de l’appel", lambda due: due.invoice.number if due.invoice else None),
        ("Motif de la réduction", "reduction_reason"),
    ]

    def get_queryset(self, request):
        dues = Due.objects.with_balance().select_related("membership__organisation", "college", "invoice")
        return with_email_state(dues, "invoice")

    def get_urlpatterns(self):
        view = self.construct_view
        return [
            *super().get_urlpatterns(),
            path("annee/", view(dues_year.CurrentDuesYearView), name="board"),
            path("annee/<int:year>/", view(dues_year.DuesYearSummaryView), name="year"),
            path("annee/<int:year>/montants/", view(dues_year.CopyRatesView), name="copy_rates"),
            path("annee/<int:year>/preparer/", view(dues_year.PrepareDuesView), name="prepare"),
            path("annee/<int:year>/appeler/", view(dues_year.CallAllView), name="call_all"),
        ]


class DuesRateViewSet(RecordViewSet):
    model = DuesRate
    icon = "list-ol"
    add_label = "Fixer un montant"
    select_related = ("college", "bracket_field")
    ordering = ("-year", "college__order", "pk")
    list_filter = ["year", "college"]
    panels = ["year", "college", "amount", "bracket_field", "brackets", "decision"]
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
origin_finders[Source.DUES] = lambda invoice: Due.objects.filter(invoice=invoice).first()
