import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('audiences', '0002_initial'),
        ('people', '0002_initial'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='subscriptionpreference',
            name='person',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='subscription_preferences', to='people.person'),
        ),
        migrations.AddField(
            model_name='subscriptionpreference',
            name='recorded_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddIndex(
            model_name='subscriptionpreference',
            index=models.Index(fields=['person', 'newsletter', '-at'], name='audiences_s_person__43f5b0_idx'),
        ),
        migrations.AddIndex(
            model_name='subscriptionpreference',
            index=models.Index(fields=['contact', 'newsletter', '-at'], name='audiences_s_contact_54691f_idx'),
        ),
        migrations.AddConstraint(
            model_name='subscriptionpreference',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('contact', None), ('person__isnull', False)), models.Q(('contact__isnull', False), ('person', None)), _connector='OR'), name='preference_of_person_or_contact'),
        ),
        migrations.AddConstraint(
            model_name='subscriptionpreference',
            constraint=models.CheckConstraint(condition=models.Q(('newsletter__isnull', False), ('is_subscribed', False), _connector='OR'), name='preference_for_all_is_opt_out'),
        ),
    ]
