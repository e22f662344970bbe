"""Turn each billing address into a contact, and give each order number the year that it served."""

from django.db import migrations
from django.utils import timezone


def describe_billing_contact(email):
    return {"role": "billing", "name": "", "label": "", "phone": "", "email": email, "public": False}


def upgrade_proposals(apps, schema_editor):
    """Give proposed contacts their new fields. A pending proposal also lists the billing contact."""
    for proposal in apps.get_model("membership", "ChangeProposal").objects.select_related("organisation"):
        organisation = proposal.organisation
        values = proposal.values
        is_pending = proposal.state == "waiting"
        if is_pending and "billing_email" in values and "contacts" not in values:
            desks = list(
                organisation.contacts.order_by("sort_order", "pk").values("label", "phone", "email", "public")
            )
            values["contacts"] = [desks, desks]
        if "contacts" not in values:
            continue
        sides = [[{"role": "", "name": "", **contact} for contact in side] for side in values["contacts"]]
        if is_pending:
            emails = values.pop("billing_email", [organisation.billing_email] * 2)
            for side, email in zip(sides, emails, strict=True):
                if email:
                    side.append(describe_billing_contact(email))
        values["contacts"] = sides
        proposal.save(update_fields=["values"])


def create_billing_contacts(apps, schema_editor):
    for organisation in apps.get_model("organisations", "Organisation").objects.exclude(billing_email=""):
        ranks = [rank or 0 for rank in organisation.contacts.values_list("sort_order", flat=True)]
        apps.get_model("organisations", "OrganisationContact").objects.create(
            organisation=organisation,
            sort_order=max(ranks, default=-1) + 1,
            **describe_billing_contact(organisation.billing_email),
        )


def date_order_numbers(apps, schema_editor):
    """Give an order number the year of the first call that carried it.

    Nothing shows that another is for this year's dues: it is dated last year, and asked for again.
    """
    organisations = apps.get_model("organisations", "Organisation").objects
    for organisation in organisations.exclude(order_number=""):
        dues = apps.get_model("membership", "Due").objects.filter(
            invoice__organisation=organisation, invoice__order_number=organisation.order_number
        )
        year = min(dues.values_list("year", flat=True), default=timezone.localdate().year - 1)
        organisations.filter(pk=organisation.pk).update(order_year=year)


class Migration(migrations.Migration):
    dependencies = [
        ("membership", "0005_dues_brackets_and_waived_signatures"),
        ("organisations", "0009_contact_roles"),
        ("finance", "0009_card_payments"),
    ]

    operations = [
        migrations.RunPython(upgrade_proposals),
        migrations.RunPython(create_billing_contacts),
        migrations.RunPython(date_order_numbers),
    ]
