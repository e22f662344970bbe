from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("backoffice", "0007_invitation_events")]

    operations = [
        migrations.RenameModel("KeptFile", "DeletedFile"),
        migrations.RenameField("deletedrecord", "kind", "content_type"),
        migrations.RenameField("deletedrecord", "emptied", "nulled_foreign_keys"),
        migrations.RenameField("deletedrecord", "used_by", "referrers"),
        migrations.RenameField("deletedrecord", "above", "ancestor_ids"),
        migrations.RemoveIndex("securityevent", "security_event_of_user"),
        migrations.RemoveIndex("securityevent", "security_event_of_ip"),
        migrations.RenameField("securityevent", "at", "created_at"),
        migrations.RenameField("securityevent", "by", "actor"),
        migrations.RenameField("securityevent", "rows", "row_count"),
        migrations.RenameField("securityevent", "people", "person_count"),
        migrations.AlterModelOptions(
            "securityevent",
            {
                "ordering": ["-created_at", "-pk"],
                "verbose_name": "événement de sécurité",
                "verbose_name_plural": "événements de sécurité",
            },
        ),
        migrations.AddIndex(
            "securityevent", models.Index(fields=["user", "kind", "created_at"], name="security_event_of_user")
        ),
        migrations.AddIndex(
            "securityevent", models.Index(fields=["ip", "created_at"], name="security_event_of_ip")
        ),
    ]
