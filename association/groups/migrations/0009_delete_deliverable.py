from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("groups", "0008_deliverables_to_actions")]

    operations = [migrations.DeleteModel(name="Deliverable")]
