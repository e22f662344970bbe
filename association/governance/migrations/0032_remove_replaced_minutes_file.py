from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("governance", "0031_issue_signed_minutes")]

    operations = [migrations.RemoveField(model_name="replacedminutes", name="file")]
