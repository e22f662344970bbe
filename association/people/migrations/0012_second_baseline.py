"""The point from which this app goes on. `installation.0002_baseline` replaces the migrations before it."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("people", "0001_initial"), ("people", "0011_saved_filters_to_questions")]
