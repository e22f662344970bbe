from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [('editorial', '0002_crisis_text_and_who_publishes')]
    operations = [
        migrations.RemoveConstraint('pagelink', 'link_once_a_page'),
        migrations.RemoveConstraint('pagelink', 'link_outside_has_its_address'),
        migrations.RenameModel('OutsideAddress', 'ExternalURL'),
        migrations.RenameField('externalurl', 'dead', 'is_dead'),
        migrations.RenameField('pagelink', 'outside', 'external_url'),
        migrations.RenameField('publishingrules', 'read_by', 'reviewed_by'),
    ]
