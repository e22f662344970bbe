from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("registration", "0006_announced_session_of_orders"),
    ]

    operations = [
        migrations.AddField(
            model_name="registration",
            name="ordered_name",
            field=models.CharField(
                blank=True, editable=False, max_length=161, verbose_name="nom dans la commande"
            ),
        ),
        migrations.AddField(
            model_name="registration",
            name="ordered_state",
            field=models.CharField(
                blank=True,
                choices=[
                    ("pending", "À valider"),
                    ("confirmed", "Confirmée"),
                    ("waiting", "En liste d’attente"),
                    ("offered", "Place proposée"),
                    ("cancelled", "Annulée"),
                    ("refused", "Refusée"),
                    ("attended", "Présent"),
                    ("absent", "Absent"),
                ],
                editable=False,
                max_length=10,
                verbose_name="statut dans la commande",
            ),
        ),
        migrations.AlterField(
            model_name="registration",
            name="cancellation_reason",
            field=models.CharField(
                blank=True,
                choices=[
                    ("work", "Empêchement professionnel"),
                    ("personal", "Empêchement personnel"),
                    ("other_date", "Une autre date convient mieux"),
                    ("mistake", "Inscription par erreur"),
                    ("declined", "Place proposée refusée"),
                    ("unanswered", "Places proposées, sans réponse"),
                    ("unpaid", "Paiement par carte non effectué"),
                    ("session", "Session annulée"),
                    ("staff", "Annulée par le réseau"),
                    ("replaced", "Place transférée à un collègue"),
                    ("duplicate", "Commande pour une personne déjà inscrite"),
                ],
                editable=False,
                max_length=10,
                verbose_name="raison",
            ),
        ),
    ]
