from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("groups", "0014_issue_minutes")]

    operations = [migrations.RemoveField(model_name="groupmeeting", name="minutes")]
