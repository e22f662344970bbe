"""Dashboard tasks of the ledger."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.urls import reverse

from association.finance.models import Invoice, Payment
from association.finance.rules import InvoiceState
from association.finance.services.chorus_pro import get_customers_of_unknown_sector
from cms.backoffice import dashboard
from cms.core.french import euros

if TYPE_CHECKING:
    from association.people.models import User


@dashboard.register(permission="finance.manage_invoice")
def overdue_invoices(user: User) -> dashboard.DashboardPanel:
    return dashboard.build_panel(
        "Cotisations et factures en retard",
        Invoice.objects.for_staff(user).late().order_by("deadline", "pk"),
        reverse("invoice:index", query={"state": InvoiceState.LATE}),
        describe=lambda invoice: f"{invoice.customer_name}, {euros(invoice.outstanding)}",
    )


@dashboard.register(permission="finance.manage_invoice")
def invoices_to_deposit(user: User) -> dashboard.DashboardPanel:
    invoices = Invoice.objects.for_staff(user).to_deposit().filter(rejected_on=None)
    return dashboard.build_panel("Factures à déposer sur Chorus Pro", invoices, reverse("invoice:chorus"))


@dashboard.register(permission="finance.manage_invoice")
def rejected_invoices(user: User) -> dashboard.DashboardPanel:
    return dashboard.build_panel(
        "Factures rejetées sur Chorus Pro",
        Invoice.objects.for_staff(user).rejected(),
        reverse("invoice:chorus"),
        is_urgent=True,
        describe=lambda invoice: f"{invoice.customer_name}, {invoice.number}",
    )


@dashboard.register(permission="finance.manage_invoice")
def disputed_invoices(user: User) -> dashboard.DashboardPanel:
    return dashboard.build_panel(
        "Paiements par carte contestés",
        Invoice.objects.for_staff(user).disputed(),
        reverse("invoice:index", query={"disputed": "yes"}),
        is_urgent=True,
        describe=lambda invoice: f"{invoice.customer_name}, {euros(invoice.outstanding)}",
    )


@dashboard.register(permission="finance.audit_invoice")
@dashboard.until_changed
def unknown_sectors() -> dashboard.DashboardPanel:
    count = get_customers_of_unknown_sector().filter(invoices__isnull=False).distinct().count()
    return dashboard.DashboardPanel(
        "Clients dont le secteur est à préciser", count, reverse("invoice:sectors")
    )


@dashboard.register(permission="finance.manage_invoice")
def refunds_to_explain(user: User) -> dashboard.DashboardPanel:
    return dashboard.build_panel(
        "Remboursements par carte à expliquer",
        Invoice.objects.for_staff(user).with_refund_to_explain(),
        reverse("invoice:index", query={"refunded": "yes"}),
        describe=lambda invoice: f"{invoice.customer_name}, {euros(invoice.refund_to_explain)}",
        get_url=lambda invoice: reverse("invoice:remboursement", args=[invoice.pk]),
    )


@dashboard.register(permission="finance.manage_payment")
def overpayments(user: User) -> dashboard.DashboardPanel:
    url = reverse("payment:index", query={"credit": "yes"})
    return dashboard.build_panel(
        "Trop-perçus à affecter ou à rembourser",
        Payment.objects.for_staff(user).unallocated(),
        url,
        describe=lambda payment: f"{payment.customer_name}, {euros(payment.credit)}",
    )


dashboard.register_quick_link("Factures", "invoice:index", icon="tag", permission="finance.manage_invoice")
