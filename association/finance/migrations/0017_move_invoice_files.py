"""Move the PDF files of invoices, with the former ones, to the issued documents."""

from django.db import migrations

from cms.documents.moved_files import move_files


def move_invoice_files(apps, schema_editor):
    files = apps.get_model("finance", "InvoiceFile").objects.select_related("invoice")
    rows = []
    former = None
    for stored in files.order_by("invoice_id", "pk"):
        row = {"object_id": stored.invoice_id, "file": stored.file.name}
        if former and former.invoice_id == stored.invoice_id:
            row["version"] = rows[-1]["version"] + 1
            row["issued_on"] = former.replaced_on
            row["reason"] = "Références corrigées"
        else:
            row["version"] = 1
            row["issued_on"] = stored.invoice.issued_on
        rows.append(row)
        former = stored
    move_files(apps, "finance.Invoice", "finance.invoice", rows)


class Migration(migrations.Migration):
    dependencies = [("documents", "0001_initial"), ("finance", "0016_name_cash_payments")]

    operations = [migrations.RunPython(move_invoice_files)]
