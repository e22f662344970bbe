from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [('letters', '0002_pictures_and_model'), ('audiences', '0002_example_of_any_region'), ('sending', '0002_several_audiences'), ('steering', '0001_initial')]
    operations = [
        migrations.RemoveConstraint('issuepage', 'issue_number_once_per_letter'),
        migrations.RenameModel('Letter', 'Newsletter'),
        migrations.RenameModel('LettersPage', 'NewsletterIndexPage'),
        migrations.RenameField('issuepage', 'letter', 'newsletter'),
        migrations.RenameField('newsletter', 'model', 'issue_template'),
        migrations.RenameField('newsletter', 'public_form', 'has_public_form'),
        migrations.RenameField('newsletter', 'for_crises', 'is_for_crises'),
        migrations.RenameField('newsletter', 'basis', 'legal_basis'),
        migrations.RenameField('newsletter', 'hours', 'sending_hours'),
    ]
