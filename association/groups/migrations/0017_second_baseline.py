"""The point from which this app goes on. `installation.0002_baseline` replaces the migrations before it."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("groups", "0016_poll_finds_its_group")]
