"""Fill in the unknown sectors that the SIREN or the type settles, as `deduce_sector()` does on saving."""

from django.db import migrations
from django.db.models import Q


def deduce_sectors(apps, schema_editor):
    unknown = apps.get_model("organisations", "Organisation").objects.filter(sector="unknown")
    public_types = ("chu", "ch", "hopital-militaire", "ars", "inca")
    unknown.filter(
        Q(siret__startswith="1") | Q(siret__startswith="2") | Q(siret=None, type__code__in=public_types)
    ).update(sector="public")
    unknown.filter(type__code__in=("clcc", "espic")).update(sector="non_profit")
    unknown.filter(type__code__in=("clinique", "radiotherapie")).update(sector="private")


class Migration(migrations.Migration):
    dependencies = [("organisations", "0003_billing_email")]

    operations = [migrations.RunPython(deduce_sectors, migrations.RunPython.noop)]
