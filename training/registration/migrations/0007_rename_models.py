from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("registration", "0006_convocations")]
    operations = [
        migrations.RenameModel("SessionPaper", "SessionDocument"),
        migrations.RenameModel("Opinion", "FeedbackAnswer"),
        migrations.RenameModel("OpinionAsked", "FeedbackInvitation"),
    ]
