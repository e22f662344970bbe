"""The point from which this app goes on. `installation.0001_baseline` replaces the migrations before it."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("jobs", "0005_data_time_zone")]
