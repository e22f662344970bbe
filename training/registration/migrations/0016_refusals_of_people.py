from collections import defaultdict

from django.db import migrations

from cms.security.keys import make_stable_hash


def add_refusals_of_people(apps, schema_editor):
    """Give the refusal of a mailbox to the person who alone is written to there."""
    Refusal = apps.get_model("registration", "InvitationRefusal")
    refused = set(Refusal.objects.values_list("address_hash", flat=True))
    if not refused:
        return
    emails = apps.get_model("people", "PersonEmail").objects.exclude(source="Mon espace", verified_at=None)
    readers = defaultdict(list)
    preferred = {}
    for person_id, address in emails.order_by("-preferred", "pk").values_list("person", "address"):
        readers[address].append(person_id)
        preferred.setdefault(person_id, address)
    refusals = [
        Refusal(address_hash=make_stable_hash("registration.invitation_refusal.person", str(person_id)))
        for person_id, address in preferred.items()
        if readers[address] == [person_id]
        and make_stable_hash("registration.invitation_refusal", address) in refused
    ]
    Refusal.objects.bulk_create(refusals, ignore_conflicts=True)


class Migration(migrations.Migration):
    dependencies = [("registration", "0015_invitation_refusals"), ("people", "0007_baseline")]

    operations = [migrations.RunPython(add_refusals_of_people, migrations.RunPython.noop)]
