"""Drop the table of notes, whose rows are now those of the app `correspondence`."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("organisations", "0013_baseline"), ("correspondence", "0004_move_notes")]

    operations = [migrations.DeleteModel(name="OrganisationNote")]
