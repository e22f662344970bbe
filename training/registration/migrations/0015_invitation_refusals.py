from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("registration", "0014_drop_own_files")]

    operations = [
        migrations.CreateModel(
            name="InvitationRefusal",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                (
                    "address_hash",
                    models.CharField(
                        editable=False, max_length=24, unique=True, verbose_name="empreinte de l’adresse"
                    ),
                ),
            ],
            options={
                "verbose_name": "refus des invitations",
                "verbose_name_plural": "refus des invitations",
                "default_permissions": (),
            },
        ),
    ]
