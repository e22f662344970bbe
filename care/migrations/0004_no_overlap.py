from django.db import migrations

from association.records.no_overlap import forbid_overlaps


class Migration(migrations.Migration):
    dependencies = [("care", "0003_initial")]
    operations = [
        forbid_overlaps({("care_centreattachment", "centre_attachment_one_a_day"): (["facility_id"], "")}),
    ]
