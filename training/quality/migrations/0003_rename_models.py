from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("quality", "0002_papers_of_trainers")]
    operations = [
        migrations.RenameModel("WelcomePaper", "WelcomeDocument"),
        migrations.RenameModel("TrainerPaper", "TrainerDocument"),
    ]
