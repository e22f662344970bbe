"""Drop what the events of the former migration now hold."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("people", "0008_departures_to_events")]

    operations = [migrations.RemoveField(model_name="person", name="departure_undo_data")]
