from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("privacy", "0001_initial"), ("people", "0005_inactivity_warned_at")]

    # The date of each warning is now on its account.
    operations = [migrations.DeleteModel(name="InactivityWarning")]
