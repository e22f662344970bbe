from django.db import migrations

from association.records.no_overlap import forbid_overlaps


class Migration(migrations.Migration):
    dependencies = [("membership", "0002_initial")]
    operations = [
        forbid_overlaps(
            {
                ("membership_collegeperiod", "college_period_no_overlap"): (["membership_id"], ""),
                ("membership_representative", "representative_one_holder_a_day"): (
                    ["organisation_id"],
                    "kind = 'holder'",
                ),
                ("membership_representative", "representative_once_a_day"): (["organisation_id", "person_id"], ""),
            }
        )
    ]
