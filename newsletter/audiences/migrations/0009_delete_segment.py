"""Drop the segments, which `sending.0007_convert_segments` turned into saved lists."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("audiences", "0008_baseline"), ("sending", "0008_remove_campaign_segments")]

    operations = [migrations.DeleteModel(name="Segment")]
