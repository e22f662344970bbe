"""The yearly summary of dues by college, and the bulk actions on a whole year, each with a preview."""

from __future__ import annotations

from dataclasses import dataclass, fields
from decimal import Decimal

from django.http import Http404, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.views.generic import TemplateView, View
from wagtail.admin.views.generic import WagtailAdminTemplateMixin

from association.finance.backoffice.actions import RemindView
from association.finance.backoffice.customers import (
    describe_missing_details,
    get_seller_warnings,
    link_to_billing_details,
)
from association.finance.backoffice.invoices import get_reminder_url
from association.finance.journal.closing import get_working_year
from association.finance.models import FinanceSettings
from association.finance.rules import Source
from association.membership.dues.backoffice import dues_actions as forms
from association.membership.dues.backoffice import notices
from association.membership.dues.models import FIRST_YEAR, LAST_YEAR
from association.membership.dues.rules import DueState, prorate
from association.membership.dues.services import dues
from association.membership.models import College, Due, DuesRate, Membership
from association.membership.representatives.services import get_billing_addresses
from association.organisations.models import Organisation
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import ActionButton, arrange_actions, build_action_button
from cms.core.french import ZERO_EUROS, euros, format_count
from cms.documents import exports
from cms.mail.counts import describe_email_count


@dataclass
class DuesTotals:
    """The totals of a set of dues, usually those of one college for one year.

    `number` and `late_number` are counts. The other attributes are euros, and `late` is included in
    `outstanding`. `waived` sums the reductions, exemptions and write-offs.
    """

    number: int = 0
    amount: Decimal = ZERO_EUROS
    paid: Decimal = ZERO_EUROS
    outstanding: Decimal = ZERO_EUROS
    late: Decimal = ZERO_EUROS
    late_number: int = 0
    waived: Decimal = ZERO_EUROS

    def add(self, due: Due) -> None:
        self.number += 1
        self.amount += due.amount
        self.paid += due.paid
        self.outstanding += due.outstanding
        if due.state == DueState.LATE:
            self.late += due.outstanding
            self.late_number += 1
        self.waived += due.amount - due.paid - due.outstanding

    def __add__(self, other):
        return DuesTotals(*(getattr(self, f.name) + getattr(other, f.name) for f in fields(DuesTotals)))

    def format_cells(self) -> list[str]:
        return [
            str(self.number),
            *map(euros, (self.amount, self.paid, self.outstanding, self.late, self.waived)),
        ]


COLUMN_HEADINGS = ("Collège", "Adhérents", "Dû", "Reçu", "Reste dû", "dont en retard", "Réduit ou perdu")


def get_totals_by_college(year: int) -> tuple[list[tuple[College, DuesTotals]], DuesTotals]:
    """Return the totals of a year's dues for each college, and the grand total, in two queries."""
    year_dues = Due.objects.filter(year=year).with_balance()
    by_college: dict[int, DuesTotals] = {}
    for due in year_dues.order_by("pk"):
        by_college.setdefault(due.college_id, DuesTotals()).add(due)
    colleges = College.objects.filter(pk__in=by_college).order_by("order", "name")
    rows = [(college, by_college[college.pk]) for college in colleges]
    return rows, sum((line for _, line in rows), DuesTotals())


class CurrentDuesYearView(PermissionCheckedMixin, View):
    """A redirect to the summary of the current year or, in January, of the year being closed."""

    model = Due
    permission_required = "view"

    def get(self, request):
        return redirect("due:year", year=get_working_year())


class DuesYearMixin:
    """A mixin for views with a year in their URL. A year that is out of range gives a 404."""

    model = Due

    def dispatch(self, request, *args, **kwargs):
        if not FIRST_YEAR < kwargs["year"] < LAST_YEAR:
            raise Http404
        return super().dispatch(request, *args, **kwargs)

    @property
    def year(self) -> int:
        return self.kwargs["year"]

    def get_extra_breadcrumbs(self):
        board = {"url": reverse("due:year", args=[self.year]), "label": f"Année {self.year}"}
        return [board, {"url": "", "label": self.label}]


class DuesYearSummaryView(DuesYearMixin, PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    """The totals of a year by college, with a CSV or XLSX export."""

    permission_required = "view"
    template_name = "association/membership/dues/backoffice/dues_year.html"
    header_icon = "tag"

    def get_page_title(self):
        return f"Cotisations {self.year}"

    def get_breadcrumbs_items(self):
        index = {"url": reverse("due:index"), "label": "Cotisations"}
        return [*self.breadcrumbs_items, index, {"url": "", "label": f"Année {self.year}"}]

    def get(self, request, *args, **kwargs):
        self.rows, self.total = get_totals_by_college(self.year)
        export_format = request.GET.get("export")
        if export_format in ("csv", "xlsx"):
            return self.export(export_format)
        return super().get(request, *args, **kwargs)

    def export(self, export_format: str) -> HttpResponseBase:
        rows = [[str(name), *get_export_values(line)] for name, line in [*self.rows, ("Total", self.total)]]
        rows += [
            [f"« Reste dû » comprend {sentence}"]
            for sentence, _ in notices.get_uncalled_work(Due.objects.filter(year=self.year))
        ]
        name = f"Cotisations {self.year} par collège {timezone.localdate():%Y-%m-%d}"
        return exports.spreadsheet_response(
            export_format, name, COLUMN_HEADINGS, rows, in_memory=True, title=f"Cotisations {self.year}"
        )

    def get_context_data(self, **kwargs):
        without_due = notices.link_to_members(dues.get_members_without_due(self.year)) if self.rows else ""
        buttons = self.get_action_buttons() if self.user_has_permission("manage") else []
        return super().get_context_data(**kwargs) | {
            "year": self.year,
            "headings": COLUMN_HEADINGS,
            "rows": [
                {"college": college, "cells": line.format_cells(), "url": self.list_url(college=college.pk)}
                for college, line in self.rows
            ],
            "total": self.total.format_cells(),
            "late": self.total.late_number,
            "late_url": self.list_url(state=DueState.LATE),
            "rates": self.has_rates,
            "uncalled": notices.get_uncalled_work(Due.objects.filter(year=self.year)),
            "without_due": without_due,
            **arrange_actions(buttons),
        }

    def list_url(self, **query: object) -> str:
        return reverse("due:index", query={"year": self.year} | query)

    @cached_property
    def has_rates(self) -> bool:
        return DuesRate.objects.filter(year=self.year).exists()

    def get_next_view(self) -> type[ActionView] | None:
        """Return the first step left to do. In a coming year, a few imported dues do not end the work."""
        if dues.get_dues_to_call(self.year).exists():
            return CallAllView
        is_coming = self.year > timezone.localdate().year
        if self.rows and not (is_coming and self.total.number < Membership.objects.active().count()):
            return None
        return PrepareDuesView if self.has_rates else CopyRatesView

    def get_action_buttons(self) -> list[ActionButton]:
        """Return the bulk actions of a year. The next one, if any is left, is primary."""
        next_view = self.get_next_view()
        buttons = [
            build_action_button(view, reverse(f"due:{view.name}", args=[self.year]), view is next_view)
            for view in (CopyRatesView, PrepareDuesView, CallAllView)
        ]
        url = get_reminder_url(Source.DUES) if self.total.late_number else ""
        if url:
            buttons.insert(0, build_action_button(RemindView, url, True) | {"label": "Relancer les impayés"})
        return buttons


def get_export_values(line: DuesTotals) -> list[int | Decimal]:
    return [line.number, line.amount, line.paid, line.outstanding, line.late, line.waived]


class DuesYearActionView(DuesYearMixin, ActionView):
    """The base view for a bulk action on a year. It shows a preview table, then calls one service.

    perform() sets `success_message`, which gives the counts.
    """

    name = ""
    permission_required = "manage"
    template_name = "association/membership/backoffice/dues_action.html"
    reject_stale_preview = True
    headings: tuple[str, ...] = ()

    def get_page_subtitle(self):
        return f"Année {self.year}"

    def get_back_url(self):
        return reverse("due:year", args=[self.year])

    def rows(self) -> list[list[str]]:
        """Return the rows of the preview table."""
        return []

    def get_context_data(self, **kwargs):
        preview = {"headings": self.headings, "rows": self.rows()}
        return super().get_context_data(**kwargs) | preview


class CopyRatesView(DuesYearActionView):
    name = "copy_rates"
    label = "Reprendre les montants de l’an dernier"
    icon = "copy"
    form_class = forms.DecisionForm
    headings = ("Collège", "L’an dernier", "Cette année")
    consequences = [
        ("Les collèges sans montant cette année reprennent celui de l’an dernier, avec la décision indiquée.")
    ]

    def rows(self):
        current_rates = dues.get_rates(self.year)
        previous_rates = dues.get_rates(self.year - 1)
        rows = []
        for college in College.objects.filter(in_use=True):
            current = current_rates.get(college.pk)
            previous = previous_rates.get(college.pk)
            last_year = previous.describe_amounts() if previous else "aucun montant"
            rows.append([str(college), last_year, describe_new_rate(current, previous)])
        return rows

    def perform(self, data):
        new_rates = dues.copy_rates(year=self.year, user=self.request.user, **data)
        self.success_message = f"{format_count(len(new_rates), 'montant repris')} pour {self.year}."


def describe_new_rate(current: DuesRate | None, previous: DuesRate | None) -> str:
    if current is not None:
        return f"{current.describe_amounts()}, déjà fixé"
    return previous.describe_amounts() if previous is not None else "à fixer à la main"


class PrepareDuesView(DuesYearActionView):
    name = "prepare"
    label = "Préparer l’année"
    icon = "list-ul"
    headings = ("Adhérent", "Collège", "Montant")

    def get_form_class(self):
        return forms.ProRataForm if self.prorated_amounts else super().get_form_class()

    @cached_property
    def prorated_amounts(self) -> dict[Membership, Decimal]:
        """The pro rata amount of each new due whose member is there for only a part of the year."""
        amounts = {}
        for group in self.plan.colleges:
            if group.amount is None:
                continue
            for membership in group.members:
                share = prorate(group.amount, self.year, membership.active_from, membership.ended_on)
                if share.amount < group.amount:
                    amounts[membership] = share.amount
        return amounts

    def describe_amount(self, membership: Membership, amount: Decimal) -> str:
        prorated = self.prorated_amounts.get(membership)
        text = euros(amount) if prorated is None else f"{euros(amount)}, ou {euros(prorated)} au prorata"
        return " – ".join(filter(None, (text, self.plan.brackets[membership.pk])))

    @cached_property
    def plan(self) -> dues.DuesPreparationPlan:
        return dues.plan_dues_preparation(year=self.year)

    def rows(self):
        new = [
            [str(membership), str(group.college), self.describe_amount(membership, group.amount)]
            for group in self.plan.colleges_with_rate
            for membership in group.members
        ]
        changed = [
            [
                str(change.due.membership),
                "montant, tranche ou collège corrigé",
                f"{euros(change.due.amount)} → {self.describe_amount(change.due.membership, change.amount)}",
            ]
            for change in self.plan.changed
        ]
        return [*new, *changed]

    def get_consequences(self):
        plan = self.plan
        sentences = [
            f"{item.college} : {len(item.members)} à {euros(item.amount)}, soit {euros(item.total)}."
            for item in plan.colleges_with_rate
        ]
        new = format_count(plan.new_count, "cotisation nouvelle")
        sentences.append(f"En tout, {new}, {euros(plan.total)}. Rien ne part encore.")
        if self.prorated_amounts:
            sentences.append(f"Arrivées ou départs en cours d’année : {len(self.prorated_amounts)}.")
        if plan.existing_count:
            sentences.append(f"Déjà préparées : {plan.existing_count}.")
        sentences += [
            f"Collège ignoré, sans montant : {item.college} ({len(item.members)})."
            for item in plan.colleges_without_rate
        ]
        sentences += [f"Adhérent ignoré, sans collège : {item}." for item in plan.without_college[:10]]
        members = [membership for group in plan.colleges_with_rate for membership in group.members]
        return [
            *sentences,
            *notices.describe_missing_numbers(plan),
            *notices.describe_former_reductions(self.year, members),
        ]

    def perform(self, data):
        done = dues.prepare_dues(year=self.year, user=self.request.user, **data)
        self.success_message = f"{format_count(done.new_count, 'cotisation préparée')} pour {self.year}."


class CallAllView(forms.PaymentInstructionsMixin, DuesYearActionView):
    name = "call_all"
    label = "Appeler les cotisations"
    email_opening = "dues_call_opening"
    icon = "mail"
    form_class = forms.DeadlineForm
    headings = ("Adhérent", "Montant", "Destinataire", "À compléter")

    @cached_property
    def recipients_by_id(self):
        return get_billing_addresses(due.membership.organisation for due in self.selected_dues)

    def get_missing_email_warnings(self) -> list[str]:
        """Return a sentence about the members that have no e-mail address, if there are any."""
        organisation_ids = [due.membership.organisation_id for due in self.selected_dues]
        count = sum(1 for pk in organisation_ids if pk not in self.recipients_by_id)
        if not count:
            return []
        return [
            (
                f"{format_count(count, 'adhérent')} sans adresse e-mail : "
                "ajoutez celle d’un représentant ou de "
                "l’organisation."
            )
        ]

    def get_email_label(self, due: Due) -> str:
        return self.recipients_by_id.get(due.membership.organisation_id, "sans adresse : à imprimer")

    def link_to_missing_details(self, organisation: Organisation) -> str:
        missing = describe_missing_details(organisation)
        if not missing:
            return ""
        return link_to_billing_details(organisation, missing, self.request.path)

    def get_rejection_warnings(self) -> list[str]:
        """Return the sentences about what would stop the calls, or get them rejected by a public body."""
        organisations = [due.membership.organisation for due in self.selected_dues]
        warnings = get_seller_warnings()
        incomplete = [
            organisation for organisation in organisations if describe_missing_details(organisation)
        ]
        if incomplete:
            count = len(incomplete)
            warnings.append(
                f"{format_count(count, 'adhérent')} à compléter, en tête de liste : un établissement public "
                "ne paie qu’un appel déposé sur Chorus Pro avec ses références."
            )
        sectors = {organisation.sector for organisation in organisations}
        may_be_public = sectors & {Organisation.Sector.PUBLIC, Organisation.Sector.UNKNOWN}
        if may_be_public and not FinanceSettings.current().siret:
            warnings.append(
                "Chorus Pro exige le SIRET du réseau : saisissez-le dans les réglages des factures."
            )
        return warnings

    @cached_property
    def selected_dues(self) -> list[Due]:
        uncalled = dues.get_dues_to_call(self.year).with_balance().select_related("membership__organisation")
        return list(uncalled.order_by("membership__organisation__search_text", "pk"))

    def rows(self):
        rows = [
            [
                str(due.membership),
                euros(due.outstanding),
                self.get_email_label(due),
                self.link_to_missing_details(due.membership.organisation),
            ]
            for due in self.selected_dues
        ]
        return sorted(rows, key=lambda row: not row[-1])

    def get_consequences(self):
        plan = dues.plan_dues_preparation(year=self.year)
        plan_warnings = notices.describe_missing_numbers(plan)
        if plan.changed:
            plan_warnings.append(
                f"Cotisations qui ne suivent plus leur tarif ou leur tranche : {len(plan.changed)}. Pour les "
                "mettre à jour, préparez de nouveau l’année."
            )
        if not self.selected_dues:
            return [
                *plan_warnings,
                "Aucune cotisation n’est à appeler.",
                "Pour une nouvelle année, fixez les tarifs, puis préparez l’année.",
            ]
        total = sum((due.outstanding for due in self.selected_dues), ZERO_EUROS)
        return [
            f"{format_count(len(self.selected_dues), 'cotisation appelée')}, {euros(total)} en tout.",
            (
                f"{format_count(len(self.recipients_by_id), 'e-mail')} à envoyer, "
                "avec l’appel de cotisation en "
                "PDF."
            ),
            *plan_warnings,
            *notices.describe_former_reductions(self.year),
            *self.get_missing_email_warnings(),
            *self.get_rejection_warnings(),
            *dues.describe_advance_call(self.year),
            "Les adhérents exonérés, ou qui n’ont rien à payer, ne reçoivent rien.",
        ]

    def perform(self, data):
        result = dues.call_all(year=self.year, user=self.request.user, **data)
        called = format_count(result.called_count, "cotisation appelée")
        self.success_message = f"{called}. {describe_email_count(result.email_count)}. {result.errors}"
        self.success_counts_emails = True
