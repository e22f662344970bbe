"""Move the PDF files of signed charters to the issued documents."""

from django.db import migrations
from django.utils import timezone

from cms.documents.moved_files import move_files


def move_signed_files(apps, schema_editor):
    charters = apps.get_model("charter", "FundingCharter").objects.exclude(document="")
    rows = (
        {"object_id": pk, "file": name, "issued_on": timezone.localdate(moment)}
        for pk, name, moment in charters.values_list("pk", "document", "signed_at")
    )
    move_files(apps, "charter.FundingCharter", "charter.signed", rows)


class Migration(migrations.Migration):
    dependencies = [("documents", "0001_initial"), ("charter", "0007_funding_invoices")]

    operations = [migrations.RunPython(move_signed_files)]
