"""Give each call for dues its year, and link a call that a merger transferred to the invoice that took over.

Both facts were only in texts. A transfer also stored what the absorbed member had paid as a reduction.
"""

import re

from django.db import migrations

SUBJECT_PATTERN = re.compile(r"Cotisation (\d{4})")
REDUCTION_PATTERN = re.compile(r"^Tarif de .*?, réduit\. (.+)", re.MULTILINE | re.DOTALL)


def set_income_years(apps, schema_editor):
    invoices = apps.get_model("finance", "Invoice").objects.filter(source="dues")
    for subject in set(invoices.values_list("subject", flat=True)):
        if match := SUBJECT_PATTERN.match(subject):
            invoices.filter(subject=subject).update(income_year=int(match[1]))


def link_transferred_calls(apps, schema_editor):
    invoices = apps.get_model("finance", "Invoice").objects
    dues = apps.get_model("membership", "Due").objects
    transferred = dues.filter(invoice__subject__contains="solde repris de")
    for due in transferred.select_related("invoice", "membership"):
        credit_notes = invoices.filter(
            source="dues",
            reason__startswith="Solde facturé à",
            organisation=due.membership.organisation_id,
            income_year=due.year,
            total=due.invoice.total,
            pk__lt=due.invoice_id,
        )
        credit_note = credit_notes.order_by("pk").last()
        if credit_note is None:
            continue  # It had never been called.
        call = credit_note.corrected_invoice
        invoices.filter(pk=call.pk).update(transferred_to=due.invoice_id)
        reduction = due.amount - call.total
        if reduction != due.reduction:
            reason = read_reduction_reason(call) if reduction else ""
            dues.filter(pk=due.pk).update(reduction=reduction, reduction_reason=reason)


def read_reduction_reason(call):
    """Return the reason that a call prints for the reduction that preceded it."""
    match = REDUCTION_PATTERN.search("\n".join(call.lines.values_list("description", flat=True)))
    return match[1][:300] if match else f"Réduction accordée sur l’appel {call.number}"


class Migration(migrations.Migration):
    dependencies = [
        ("finance", "0019_income_years_and_transfers"),
        ("membership", "0011_baseline"),
    ]

    operations = [
        migrations.RunPython(set_income_years, migrations.RunPython.noop),
        migrations.RunPython(link_transferred_calls, migrations.RunPython.noop),
    ]
