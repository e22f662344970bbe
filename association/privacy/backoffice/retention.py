"""Back-office views for retention periods (« Durées de conservation ») and purges."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import forms
from django.core.exceptions import PermissionDenied
from django.core.paginator import Page, Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.admin.ui.tables import Column

from association.people.accounts.middleware import ReauthenticationRequiredMixin
from association.privacy.models import NOTICE_DAYS, Purge, RetentionPeriod
from association.privacy.services import periods
from association.privacy.services.expiring import (
    get_expiring_people,
    keep_people,
    store_expiring_counts,
)
from association.privacy.services.purge import ExpiredRows, get_expired_rows, purge
from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.base import AuthenticatedRequest, PermissionCheckedMixin
from cms.backoffice.views.inspection import RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import format_count, french_date
from cms.core.primary_keys import parse_pk

if TYPE_CHECKING:
    from cms.privacy.retention import RetentionRule

PEOPLE_PER_PAGE = 20


def describe_notice(rule: RetentionRule, period: RetentionPeriod) -> str:
    """Return when a shortened period comes into force, or "" if it already is."""
    if period.notice_ends_at is None:
        return ""
    return f"{rule.format_period(period.length)} à partir du {french_date(period.notice_ends_at)}"


class RetentionPeriodsView(PermissionCheckedMixin, TopLevelPageMixin, TemplateView):
    """Who is about to be erased, then the retention rules with their expired rows. A POST keeps people."""

    model = RetentionPeriod
    permission_required = "view"
    header_icon = "time"
    page_title = "Durées de conservation"
    template_name = "association/privacy/backoffice/periods.html"

    def get_context_data(self, **kwargs):
        user = self.request.user
        chosen = periods.get_periods()
        dues = [
            (expired, expired.row_count, describe_notice(expired.rule, chosen[expired.rule.code]))
            for expired in get_expired_rows()
        ]
        return super().get_context_data(**kwargs) | {
            "dues": dues,
            "expiring_pages": self.get_expiring_pages(),
            "notice_days": NOTICE_DAYS,
            "may_change": user.has_perm("privacy.change_retentionperiod"),
            "may_purge": user.has_perm("privacy.run_purge"),
        }

    def get_expiring_pages(self) -> list[tuple[ExpiredRows, Page]]:
        """Return one page of people for each rule that has any. Its code names the page's parameter."""
        pages = []
        for expiring in get_expiring_people():
            paginator = Paginator(expiring.rows, PEOPLE_PER_PAGE)
            if paginator.count:
                pages.append((expiring, paginator.get_page(self.request.GET.get(expiring.rule.code))))
        return pages

    def post(self, request: AuthenticatedRequest) -> HttpResponse:
        if not request.user.has_perm("privacy.change_retentionperiod"):
            raise PermissionDenied
        ticked = [pk for pk in map(parse_pk, request.POST.getlist("ids")) if pk]
        ids = None if "all" in request.POST else ticked
        try:
            count = keep_people(code=request.POST.get("rule", ""), ids=ids, by=request.user)
        except LookupError:
            messages.error(request, "Cette liste n’existe plus.")
            return redirect("retention_periods")
        if count:
            messages.success(
                request, f"La conservation est prolongée pour {format_count(count, 'personne')}."
            )
        else:
            messages.warning(request, "Cochez les personnes à conserver.")
        return redirect("retention_periods")


class RetentionLengthForm(forms.Form):
    length = forms.IntegerField(label="Durée", min_value=1, max_value=periods.MAX_PERIOD_LENGTH)


class ChangePeriodView(ReauthenticationRequiredMixin, ActionView):
    model = RetentionPeriod
    permission_required = "change"
    label = "Modifier la durée"
    icon = "edit"
    header_icon = "time"
    form_class = RetentionLengthForm
    success_message = "La durée est modifiée."
    consequences = [
        "Une durée plus longue s’applique tout de suite.",
        f"Une durée plus courte s’applique dans {NOTICE_DAYS} jours. Les données plus anciennes seront alors "
        "effacées.",
    ]

    @property
    def rule(self) -> RetentionRule:
        try:
            return periods.get_retention_rule(self.kwargs["code"])
        except LookupError:
            raise Http404 from None

    def get_initial(self):
        return {"length": periods.get_period_lengths()[self.rule.code]}

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        form.fields["length"].label = f"Durée, en {'mois' if self.rule.months else 'jours'}"
        default_period = self.rule.format_period(self.rule.default)
        form.fields["length"].help_text = f"Par défaut : {default_period}. {self.rule.basis}."
        return form

    def get_page_subtitle(self):
        return self.rule.label

    def get_back_url(self):
        return reverse("retention_periods")

    def get_breadcrumbs_items(self):
        index = {"url": self.get_back_url(), "label": "Durées de conservation"}
        return [*self.breadcrumbs_items, index, {"url": "", "label": self.rule.label}]

    def perform(self, data):
        periods.set_retention_period(code=self.rule.code, length=data["length"], by=self.request.user)
        store_expiring_counts()


class PurgeNowView(ReauthenticationRequiredMixin, ActionView):
    model = Purge
    permission_required = "run"
    label = "Purger maintenant"
    icon = "bin"
    header_icon = "bin"
    is_destructive = True
    index_url_name = "retention_periods"
    inspect_url_name = "purge:inspect"
    success_message = "la purge est terminée."

    def dispatch(self, request, *args, **kwargs):
        if not request.user.has_perm("privacy.run_purge"):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    def get_consequences(self):
        counts = [(expired, number) for expired in get_expired_rows() if (number := expired.row_count)]
        if not counts:
            return [
                "Aucune donnée n’a dépassé sa durée de conservation : il n’y a rien à effacer aujourd’hui."
            ]
        lines = [f"{expired.rule.label} (plus de {expired.period}) : {number}" for expired, number in counts]
        return [*lines, "Cette action est irréversible."]

    def perform(self, data):
        purge_run = purge(by=self.request.user)
        store_expiring_counts()
        return purge_run


class PurgeInspectView(RecordInspectView):
    def get_summary(self):
        return f"Par {self.object.ran_by}" if self.object.ran_by else "Purge automatique"

    def get_sections(self):
        rows = [[get_rule_label(code), number] for code, number in self.object.counts.items()]
        return [TableSection("Données effacées", ["Règle", "Lignes"], rows, "Rien.")]


def get_rule_label(code: str) -> str:
    """Return the label of a retention rule, or its code if the rule no longer exists."""
    try:
        return periods.get_retention_rule(code).label
    except LookupError:
        return code


def count_purged_rows(purge: Purge) -> int:
    return sum(purge.counts.values())


class PurgeViewSet(RecordViewSet):
    model = Purge
    icon = "history"
    add_enabled = False
    edit_enabled = False
    inspect_view_class = PurgeInspectView
    select_related = ("ran_by",)
    list_display = [
        "__str__",
        Column("ran_by", label="Lancée par", accessor=lambda run: run.ran_by or "Automatique"),
        Column("total", label="Lignes effacées", accessor=count_purged_rows),
    ]
    export = [("Date", "ran_at"), ("Lignes effacées", count_purged_rows)]


purges = PurgeViewSet()
