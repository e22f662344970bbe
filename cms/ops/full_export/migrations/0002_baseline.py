"""The point from which this app goes on. `installation.0001_baseline` replaces the migrations before it."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("full_export", "0001_initial")]
