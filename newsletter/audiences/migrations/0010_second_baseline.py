"""The point from which this app goes on. `installation.0002_baseline` replaces the migrations before it."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("audiences", "0009_delete_segment")]
