from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [('groups', '0004_referral_guidance')]

    operations = [
        migrations.RenameField('decision', 'how', 'method'),
        migrations.RenameField('deliverable', 'public', 'is_public'),
        migrations.RenameField('workinggroup', 'published', 'is_published'),
        migrations.RenameField('groupmeeting', 'minutes_at', 'minutes_published_at'),
        migrations.RenameField('groupmeeting', 'minutes_outdated', 'has_outdated_minutes'),
        migrations.RenameField('groupmeeting', 'cancelled_because', 'cancellation_reason'),
    ]
