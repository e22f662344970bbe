"""Post the operations recorded by version 1.0, with the accounts, dates and labels that it exported."""

from collections import Counter
from decimal import ROUND_HALF_UP, Decimal
from zlib import crc32

from django.db import migrations

JOURNALS = ["VE", "BQ", "OD"]


def iter_operations(apps):
    """Yield (journal, day, day of the reversal, document, label, debits by role, debits by item)."""
    for invoice in apps.get_model("finance", "Invoice").objects.exclude(total=0):
        sign = -1 if invoice.corrected_invoice_id else 1
        title = "Avoir" if sign < 0 else "Appel de cotisation" if invoice.source == "dues" else "Facture"
        debits = {invoice.source: sign * (invoice.vat - invoice.total), "vat": -sign * invoice.vat}
        items = {invoice.corrected_invoice or invoice: sign * invoice.total}
        yield "VE", invoice.issued_on, None, invoice, title, debits, items
    for payment in apps.get_model("finance", "Payment").objects.all():
        title, amount = (
            ("Remboursement", -payment.amount) if payment.refunded_payment_id else ("Paiement", payment.amount)
        )
        items = {row.invoice: -row.amount for row in payment.allocations.all()}
        items[payment.refunded_payment or payment] = -amount - sum(items.values())
        yield "BQ", payment.received_on, payment.cancelled_on, payment, title, {"bank": amount}, items
    for loss in apps.get_model("finance", "WriteOff").objects.all():
        rate, cent = Decimal("0.20" if loss.invoice.vat_regime == "full" else 0), Decimal("0.01")
        vat = ((loss.amount / (1 + rate)).quantize(cent, ROUND_HALF_UP) * rate).quantize(cent, ROUND_HALF_UP)
        debits, items = {"write_off": loss.amount - vat, "vat": vat}, {loss.invoice: -loss.amount}
        yield "OD", loss.written_off_on, loss.reversed_on, loss.invoice, "Perte", debits, items


def describe_item(item):
    if item.organisation_id:
        code = f"O{item.organisation_id}"
    else:
        code = f"P{item.person_id}" if item.person_id else f"N{crc32(item.customer_name.encode())}"
    due_on = getattr(item, "due_on", None)
    return {"customer_code": code, "customer_name": item.customer_name, "item": item.number, "due_on": due_on}


def post_past_operations(apps, schema_editor):
    settings_model = apps.get_model("finance", "FinanceSettings")
    settings = settings_model.objects.first() or settings_model()
    operations, postings = list(iter_operations(apps)), []
    for rank, (journal, day, reversed_on, document, *_) in enumerate(operations):
        order = JOURNALS.index(journal), document.number, rank
        postings.append((day, *order, False))
        if reversed_on:
            postings.append((max(day, reversed_on), *order, True))
    counts, originals = Counter(), {}
    for day, _, _, rank, is_reversal in sorted(postings):
        journal, _, _, document, title, debits, items = operations[rank]
        counts[day.year] += 1
        originals[rank] = entry = apps.get_model("finance", "JournalEntry").objects.create(
            number=f"E{day.year}-{counts[day.year]:04d}",
            journal=journal,
            booked_on=day,
            validated_on=day,
            reference=document.number,
            dated_on=getattr(document, "issued_on", day),
            label=f"{'Annulation ' * is_reversal}{title} {document.number} {document.customer_name}",
            reversed_entry=originals.get(rank),
        )
        lines = [("customer", amount, describe_item(item)) for item, amount in items.items()]
        lines += [(role, amount, {}) for role, amount in debits.items()]
        for role, amount, values in sorted(lines, key=lambda line: (line[1] < 0) != is_reversal):
            label = str(settings_model._meta.get_field(f"{role}_account").verbose_name)
            if amount:
                entry.lines.create(
                    role=role,
                    account=getattr(settings, f"{role}_account"),
                    account_label=label[0].upper() + label[1:],
                    amount=-amount if is_reversal else amount,
                    **values,
                )
    for year, count in counts.items():
        apps.get_model("finance", "NumberSeries").objects.create(prefix="E", year=year, last_number=count)


def find_payments_of_dues(apps, schema_editor):
    """Mark what settles dues, and what settles nothing but comes from a member that was called for dues."""
    payments = apps.get_model("finance", "Payment").objects
    payments.filter(allocations__invoice__source="dues").update(source="dues")
    payments.filter(allocations=None, refunded_payment=None, organisation__invoices__source="dues").update(
        source="dues"
    )


class Migration(migrations.Migration):
    dependencies = [("finance", "0003_stored_journal")]

    operations = [migrations.RunPython(post_past_operations), migrations.RunPython(find_payments_of_dues)]
