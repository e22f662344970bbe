"""Move the PDF files of certificates to the issued documents."""

from django.db import migrations
from django.utils import timezone

from cms.documents.moved_files import move_files


def move_certificate_files(apps, schema_editor):
    certificates = apps.get_model("registration", "Certificate").objects.exclude(file="")
    rows = (
        {"object_id": pk, "file": name, "issued_on": timezone.localdate(moment)}
        for pk, name, moment in certificates.values_list("pk", "file", "issued_at")
    )
    move_files(apps, "registration.Certificate", "registration.certificate", rows)


class Migration(migrations.Migration):
    dependencies = [("documents", "0001_initial"), ("registration", "0012_names_on_orders")]

    operations = [migrations.RunPython(move_certificate_files)]
