from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [('sending', '0002_several_audiences')]
    operations = [
        migrations.RenameModel('Lane', 'RateLimit'),
        migrations.RenameModel('Return', 'Bounce'),
        migrations.RenameField('ratelimit', 'said', 'last_reply'),
        migrations.RenameField('ratelimit', 'free_at', 'next_send_at'),
        migrations.RenameField('campaign', 'leaves_at', 'scheduled_at'),
        migrations.RenameField('campaign', 'rest_at', 'remaining_start_at'),
        migrations.RenameField('campaign', 'watched_from', 'failures_reviewed_at'),
        migrations.RenameField('campaign', 'held_because', 'pause_reason'),
        migrations.RenameField('campaign', 'candidates', 'candidate_count'),
        migrations.RenameField('delivery', 'why', 'reason'),
        migrations.RenameField('delivery', 'first', 'is_in_first_batch'),
    ]
