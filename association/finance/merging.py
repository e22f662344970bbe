"""Merge rules that give invoices and payments to the surviving record. What they print does not change."""

from django.db.models import QuerySet

from association.finance.models import Allocation, Invoice, Payment
from association.merging import registry
from association.merging.models import Merge
from association.merging.registry import MergeRelation
from association.organisations.models import Organisation


def get_undo_blocker(rows: QuerySet[Invoice], merge: Merge) -> str | None:
    """Return why a merge cannot be undone, if that would separate an invoice from its payments."""
    moved = {(entry["model"], entry["pk"]) for entry in merge.undo_data["entries"]}
    invoice = Invoice._meta.label_lower
    payment = Payment._meta.label_lower
    allocations = Allocation.objects.filter(invoice__in=rows)
    if merge.record_model is Organisation:
        payments = Payment.objects.filter(organisation=merge.survivor_id)
    else:
        payments = Payment.objects.filter(person=merge.survivor_id)
    refunds = payments.exclude(refunded_payment=None)
    links = (
        (invoice, payment, allocations.values_list("invoice", "payment")),
        (invoice, invoice, rows.exclude(corrected_invoice=None).values_list("pk", "corrected_invoice")),
        (payment, payment, refunds.values_list("pk", "refunded_payment")),
    )
    for first_model, second_model, pairs in links:
        for first, second in pairs:
            is_first_moved = (first_model, first) in moved
            is_second_moved = (second_model, second) in moved
            if is_first_moved != is_second_moved:
                return "Depuis la fusion, un paiement ou un avoir relie les comptes des deux fiches."
    return None


for model, field in (("people.Person", "person"), ("organisations.Organisation", "organisation")):
    registry.register_relations(
        model,
        MergeRelation(
            "finance.Invoice", field, singular="facture", plural="factures", get_undo_blocker=get_undo_blocker
        ),
        MergeRelation("finance.Payment", field, singular="paiement", plural="paiements"),
    )

for column in ("intent_id", "target_id", "payment_number"):
    registry.register_ignored_column("finance.Checkout", column, "It numbers a sale or its payment.")
