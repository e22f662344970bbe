from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("organisations", "0009_contact_roles"),
        ("membership", "0006_billing_contacts_and_order_years"),
    ]

    operations = [
        migrations.RemoveField(model_name="organisation", name="billing_email"),
    ]
