"""Copy to each invoice what version 1.0 read from the settings at each download. The worker stores the PDFs."""

from django.db import migrations


def freeze_invoices(apps, schema_editor):
    model = apps.get_model("finance", "FinanceSettings")
    settings = model.objects.first() or model()
    lines = [
        settings.iban and f"Par virement : IBAN {settings.iban}{settings.bic and f', BIC {settings.bic}'}",
        settings.payment_link and f"En ligne : {settings.payment_link}",
        settings.how_to_pay.strip(),
    ]
    means = {"iban": settings.iban, "bic": settings.bic, "how_to_pay": "\n".join(filter(None, lines))}
    invoices = apps.get_model("finance", "Invoice").objects
    for pk, seller in list(invoices.values_list("pk", "seller")):
        invoices.filter(pk=pk).update(seller=means | seller | {"siret": seller["siret"] or settings.siret})


class Migration(migrations.Migration):
    dependencies = [("finance", "0006_invoice_files")]

    operations = [migrations.RunPython(freeze_invoices, migrations.RunPython.noop)]
