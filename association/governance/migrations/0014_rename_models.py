from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("governance", "0013_terms_and_voters_of_existing_elections")]
    operations = [
        migrations.RenameModel("CollegeVoices", "CollegeVoteWeight"),
        migrations.RenameModel("TypeVoices", "TypeVoteWeight"),
        migrations.RenameModel("QuorumStamp", "QuorumRecord"),
        migrations.RenameModel("Count", "TellerCount"),
    ]
