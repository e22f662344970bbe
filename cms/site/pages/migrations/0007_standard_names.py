from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [('pages', '0006_answers_by_question')]
    operations = [
        migrations.RenameModel('SiteFrameSettings', 'MenuAndFooterSettings'),
        migrations.RenameField('formpage', 'thanks', 'thank_you_text'),
    ]
