"""The point from which this app goes on. `installation.0001_baseline` replaces the migrations before it."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("people", "0001_initial"), ("people", "0006_last_used_at")]
