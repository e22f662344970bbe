from django.db import migrations

from association.records.no_overlap import forbid_overlaps


class Migration(migrations.Migration):
    dependencies = [("governance", "0002_initial")]
    operations = [
        forbid_overlaps(
            {
                ("governance_mandate", "mandate_one_a_day"): (["seat_id", "kind"], ""),
                ("governance_mandate", "mandate_person_once_a_day"): (["seat_id", "person_id"], ""),
            }
        )
    ]
