from django.db import migrations

from association.records.no_overlap import forbid_overlaps


class Migration(migrations.Migration):
    dependencies = [("groups", "0002_initial")]
    operations = [
        forbid_overlaps(
            {
                ("groups_grouprole", "group_role_once_a_day"): (["group_id", "person_id", "role"], ""),
                ("groups_statusperiod", "group_period_one_a_day"): (["group_id"], ""),
            }
        )
    ]
