from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("knowledge", "0005_move_trees_and_mark_withdrawn")]

    operations = [migrations.RemoveField(model_name="guidelinepage", name="trees")]
