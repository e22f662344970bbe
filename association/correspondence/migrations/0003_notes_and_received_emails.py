"""Add the columns of a note, of a received e-mail and of the search."""

from django.db import migrations, models

KINDS = [("sent", "Message envoyé"), ("received", "Courrier reçu"), ("note", "Note"), ("test", "Test")]


class Migration(migrations.Migration):
    dependencies = [("correspondence", "0002_baseline")]

    operations = [
        migrations.AlterField(
            "correspondence", "kind", models.CharField("type", max_length=10, choices=KINDS, default="sent")
        ),
        migrations.AlterField("correspondence", "subject", models.CharField("objet", max_length=200, blank=True)),
        migrations.AddField("correspondence", "note", models.TextField("note", blank=True)),
        migrations.AddField("correspondence", "sender", models.CharField("expéditeur", max_length=400, blank=True)),
        migrations.AddField("correspondence", "received_text", models.TextField("texte reçu", blank=True)),
        migrations.AddField(
            "correspondence", "search_text", models.TextField("mots recherchés", editable=False, default="")
        ),
        migrations.AddField(
            "correspondence",
            "author_keeps_access",
            models.BooleanField("toujours lisible par son auteur", default=False),
        ),
    ]
