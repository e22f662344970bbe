from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("people", "0012_was_staff")]

    operations = [
        migrations.RenameModel("InterestReading", "DeclarationAccess"),
        migrations.RenameModel("RoleHolding", "RoleAssignment"),
        migrations.RenameField("declarationaccess", "at", "accessed_at"),
        migrations.RenameField("person", "gone_on", "departed_on"),
        migrations.RenameField("person", "gone_because", "departure_reason"),
        migrations.RenameField("person", "handed_back_at", "links_revoked_at"),
        migrations.RenameField("person", "ended_rows", "departure_undo_data"),
        migrations.RenameField("user", "name_unchecked", "is_name_unverified"),
        migrations.RenameField("interestdeclaration", "known_at", "declarant_email_hash"),
        migrations.RenameField("rppsload", "lines", "line_count"),
        migrations.RenameField("rppsload", "kept", "professional_count"),
        migrations.RenameField("rppsload", "unreadable", "unreadable_count"),
    ]
