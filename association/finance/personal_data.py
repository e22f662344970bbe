"""Personal data declarations and the retention period of the ledger."""

from datetime import date

from django.db.models import Q, QuerySet

from association.finance.card import helloasso
from association.finance.journal.models import JournalEntry, JournalLine
from association.finance.models import Allocation, BankLine, Invoice, Payment
from association.finance.services.deletion import delete_invoices, delete_payments
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table
from cms.site.pages.legal import privacy_sections

ACCOUNTING_RECORD_POLICY = {
    "purpose": "Facturer les cotisations et les formations, et suivre les paiements",
    "retention": "Dix ans",
    "erasure": Erasure.KEEP,
    "reason": (
        "C’est une pièce comptable : la loi impose de la conserver dix ans sans modification "
        "(Code de commerce, L123-22)."
    ),
}

declare_table(
    "finance.Invoice",
    "Factures, appels de cotisation et avoirs",
    person=("person",),
    address=("email",),
    texts=("customer_name", "customer_address", "reason", "notes", "reply_to", "rejection_reason"),
    export_columns={
        "Document": str,
        "Au nom de": "customer_name",
        "Objet": "subject",
        "Motif": "reason",
        "Motif du rejet": "rejection_reason",
    },
    **ACCOUNTING_RECORD_POLICY,
)
declare_table(
    "finance.InvoiceLine",
    "Lignes de facture qui citent la personne",
    texts=("label", "description"),
    export_columns={"Désignation": "label", "Détail": "description"},
    related=("invoice",),
    **ACCOUNTING_RECORD_POLICY,
)
declare_table(
    "finance.Payment",
    "Paiements et remboursements",
    person=("person",),
    texts=("customer_name", "reference", "cancellation_reason"),
    export_columns={
        "Sujet": str,
        "Au nom de": "customer_name",
        "Référence": "reference",
        "Motif de l’annulation": "cancellation_reason",
    },
    **ACCOUNTING_RECORD_POLICY,
)
declare_table(
    "finance.WriteOff",
    "Motifs de passage en perte",
    texts=("reason",),
    export_columns={"Sujet": str, "Motif": "reason"},
    related=("invoice",),
    **ACCOUNTING_RECORD_POLICY,
)
declare_table(
    "finance.JournalEntry",
    "Écritures comptables qui citent la personne",
    texts=("label",),
    export_columns={"Date": "booked_on", "Libellé": "label"},
    **ACCOUNTING_RECORD_POLICY,
)
declare_table(
    "finance.JournalLine",
    "Lignes du compte client de la personne",
    texts=("customer_name",),
    export_columns={"Pièce": "item", "Au nom de": "customer_name", "Montant": "amount"},
    **ACCOUNTING_RECORD_POLICY,
)
declare_table(
    "finance.BankLine",
    "Opérations dont le libellé bancaire cite la personne",
    texts=("label",),
    export_columns={"Sujet": str, "Libellé": "label"},
    purpose="Rapprocher les relevés bancaires et les factures",
    retention="Trois ans",
    erasure=Erasure.KEEP,
    reason="Le libellé justifie un paiement, et évite de l’enregistrer deux fois.",
)
declare_retention(
    "finance.bank_lines",
    "Lignes des relevés bancaires importés",
    months=36,
    basis="Le temps de faire contrôler les comptes ; la pièce comptable est le relevé de la banque",
    find_expired=lambda cutoff: BankLine.objects.filter(booked_on__lt=cutoff),
)
declare_no_personal_data(
    "finance",
    FinanceSettings="how the network is paid",
    Checkout="an amount and record numbers",
    FinancialYear="numbers of invoices, and dates",
)
privacy_sections.register(
    privacy_sections.PrivacySection(
        "association/finance/privacy_section.html", lambda: {"takes_cards": helloasso.is_configured()}
    )
)


def find_expired_invoices(cutoff: date) -> QuerySet[Invoice]:
    """Return the old invoices, except those that share a payment with a recent entry or have one."""
    recent = Invoice.objects.filter(
        Q(issued_on__gte=cutoff)
        | Q(credit_notes__issued_on__gte=cutoff)
        | Q(write_offs__written_off_on__gte=cutoff)
        | Q(write_offs__reversed_on__gte=cutoff)
    )
    recent_payments = Payment.objects.filter(
        Q(received_on__gte=cutoff) | Q(refunds__received_on__gte=cutoff) | Q(allocations__invoice__in=recent)
    )
    settled = Allocation.objects.filter(payment__in=recent_payments).values("invoice")
    return Invoice.objects.filter(corrected_invoice=None).exclude(pk__in=recent).exclude(pk__in=settled)


def find_expired_entries(cutoff: date) -> QuerySet[JournalEntry]:
    """Return the entries of the years before a day's, except those that a later balance still depends on."""
    expired = JournalEntry.objects.filter(booked_on__year__lt=cutoff.year)
    while True:
        kept_items = JournalLine.objects.exclude(entry__in=expired).exclude(item="").values("item")
        ids = set(expired.values_list("pk", flat=True))
        needed = set(expired.filter(lines__item__in=kept_items).values_list("pk", flat=True))
        if not needed:
            return expired
        expired = JournalEntry.objects.filter(pk__in=ids - needed)


TEN_YEARS = {
    "months": 120,
    "minimum": 120,
    "basis": "Code de commerce, art. L123-22 : pièces comptables, dix ans",
}
declare_retention(
    "finance.invoices",
    "Factures, appels de cotisation, avoirs et leurs paiements",
    find_expired=find_expired_invoices,
    purge=delete_invoices,
    **TEN_YEARS,
)
declare_retention(
    "finance.payments",
    "Paiements sans facture",
    find_expired=lambda cutoff: Payment.objects.filter(
        received_on__lt=cutoff, allocations=None, refunded_payment=None
    ).exclude(refunds__received_on__gte=cutoff),
    purge=delete_payments,
    **TEN_YEARS,
)
declare_retention("finance.journal", "Écritures comptables", find_expired=find_expired_entries, **TEN_YEARS)
