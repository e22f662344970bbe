from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("care", "0017_carry_former_values_over")]

    operations = [migrations.RemoveField(model_name="change", name="former_centre")]
