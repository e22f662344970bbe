from django.db import migrations


def keep_signed_minutes(apps, schema_editor):
    """Forget the text of fully signed minutes, so that a new wording does not call for a new signature."""
    Meeting = apps.get_model("governance", "Meeting")
    for meeting in Meeting.objects.filter(state="drafted").exclude(signed_hash=""):
        signatures = meeting.approvals.exclude(subject="agenda").exclude(approved_at=None)
        signed = set(signatures.values_list("subject", flat=True))
        expected = {"minutes", "secretary"} if meeting.secretary else {"minutes"}
        if not signed or expected <= signed:  # Without any signature online, they were signed on paper.
            Meeting.objects.filter(pk=meeting.pk).update(minutes_hash="")


def forget_addresses_as_names(apps, schema_editor):
    """Remove the secretaries named by an e-mail address, unless the minutes are signed or approved."""
    meetings = apps.get_model("governance", "Meeting").objects.filter(signed_hash="", minutes_approved_on=None)
    officers = apps.get_model("governance", "Officer").objects.filter(meeting__in=meetings, role="secretary")
    officers.filter(presence=None, name__contains="@").delete()
    meetings.filter(secretary__contains="@").update(secretary="")


class Migration(migrations.Migration):
    dependencies = [("governance", "0022_who_cast_a_vote")]

    operations = [
        migrations.RunPython(keep_signed_minutes, migrations.RunPython.noop),
        migrations.RunPython(forget_addresses_as_names, migrations.RunPython.noop),
    ]
