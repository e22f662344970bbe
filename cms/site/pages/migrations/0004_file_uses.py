import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("pages", "0003_long_links"),
        ("wagtaildocs", "0014_alter_document_file_size"),
        ("wagtailimages", "0027_image_description"),
        migrations.swappable_dependency(settings.WAGTAIL_PAGE_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name="FileUse",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("source", models.CharField(max_length=100, verbose_name="origine")),
                ("record_id", models.PositiveBigIntegerField(null=True, verbose_name="numéro de la fiche")),
                (
                    "document",
                    models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="uses",
                        to="wagtaildocs.document",
                        verbose_name="document",
                    ),
                ),
                (
                    "image",
                    models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="uses",
                        to="wagtailimages.image",
                        verbose_name="image",
                    ),
                ),
                (
                    "page",
                    models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="+",
                        to=settings.WAGTAIL_PAGE_MODEL,
                        verbose_name="page",
                    ),
                ),
            ],
            options={
                "verbose_name": "utilisation d’un fichier",
                "verbose_name_plural": "utilisations des fichiers",
                "default_permissions": (),
            },
        ),
        migrations.CreateModel(
            name="PublicLink",
            fields=[],
            options={
                "verbose_name": "lien public",
                "verbose_name_plural": "liens publics",
                "proxy": True,
                "default_permissions": ("change", "view"),
                "indexes": [],
                "constraints": [],
            },
            bases=("pages.fileuse",),
        ),
        migrations.AddIndex(
            model_name="fileuse",
            index=models.Index(fields=["source", "record_id"], name="file_use_by_record"),
        ),
        migrations.AddConstraint(
            model_name="fileuse",
            constraint=models.UniqueConstraint(
                condition=models.Q(("record_id", None)),
                fields=("document",),
                name="one_public_link_per_document",
            ),
        ),
        migrations.AddConstraint(
            model_name="fileuse",
            constraint=models.UniqueConstraint(
                condition=models.Q(("record_id", None)), fields=("image",), name="one_public_link_per_image"
            ),
        ),
    ]
