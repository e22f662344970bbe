from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [('audiences', '0002_example_of_any_region'), ('letters', '0003_standard_names')]
    operations = [
        migrations.RemoveConstraint('wish', 'wish_of_a_person_or_a_contact'),
        migrations.RemoveConstraint('wish', 'wish_for_all_is_a_refusal'),
        migrations.RemoveIndex('wish', 'audiences_w_person__31ba59_idx'),
        migrations.RemoveIndex('wish', 'audiences_w_contact_c304ee_idx'),
        migrations.RenameModel('Wish', 'SubscriptionPreference'),
        migrations.RenameField('subscriptionpreference', 'letter', 'newsletter'),
        migrations.RenameField('subscriptionpreference', 'wants', 'is_subscribed'),
        migrations.RenameField('suppression', 'made_with', 'key_fingerprint'),
    ]
