"""Record as invitations the convocations that had a plain calendar file, and give each ballot its roll."""

from urllib.parse import urlsplit

from django.conf import settings
from django.db import migrations
from django.db.models import Sum
from django.utils.crypto import salted_hmac
from django.utils.timezone import localdate


def make_invitation_key(uid, address):
    oldest_key = [settings.DATA_KEY, *settings.DATA_KEY_FALLBACKS][-1]
    return salted_hmac("invitation", f"{uid} {address}", secret=oldest_key, algorithm="sha256").hexdigest()[:24]


def record_invitations(apps, schema_editor):
    """Let the outbox say which mailboxes have a convened meeting, so that it can be removed from them."""
    messages = apps.get_model("outbox", "Message").objects.defer("text", "html")
    host = settings.ORIGINAL_HOST or urlsplit(settings.SITE_URL).hostname or "localhost"
    meetings = apps.get_model("governance", "Meeting").objects.filter(state="convened", is_consultation=False)
    for meeting in meetings:
        uid = f"seance-{meeting.pk}@{host}"
        sent = messages.filter(key__startswith=f"governance:{meeting.pk}:").order_by("pk")
        invited = set(sent.exclude(invitation_key="").values_list("address", flat=True))
        convocations = sent.filter(
            kind__in=("governance.convocation", "governance.meeting_changed"), invitation_key=""
        ).exclude(state__in=("rejected", "cancelled"))
        convened = set()
        for message in convocations:
            convened.add((message.related_record, message.recipient_id))
            if message.address in invited:
                continue
            message.invitation_key = make_invitation_key(uid, message.address)
            message.invitation = {
                "uid": uid,
                "method": "REQUEST",
                "sequence": meeting.sequence,
                "event_sequence": meeting.sequence,
                # No event has this digest, so the next e-mail has a higher SEQUENCE.
                "digest": "unknown",
                "organiser": ["", ""],
                "forward_to": "",
                "record": "",
            }
            message.save(update_fields=["invitation_key", "invitation"])
        name_convened_successors(apps, meeting, convened)


def name_convened_successors(apps, meeting, convened):
    """Put on the roll each new representative who has the convocation, and would otherwise get it again."""
    holders = apps.get_model("membership", "Representative").objects.filter(kind="holder")
    day = localdate(meeting.starts_at)
    holders = holders.filter(start_on__lte=day).exclude(end_on__lte=day)
    holder_ids = dict(holders.values_list("organisation", "person"))
    for participant in meeting.participants.filter(seat=None, is_guest=False):
        holder_id = holder_ids.get(participant.organisation_id)
        has_convocation = (f"governance.participant:{participant.pk}", holder_id) in convened
        if holder_id in (None, participant.person_id) or not has_convocation:
            continue
        participant.person_id = holder_id
        participant.save(update_fields=["person"])
        if not participant.presences.filter(left_at=None).exclude(person=holder_id).exists():
            participant.voting_codes.all().delete()


def fill_roll_weights(apps, schema_editor):
    ballots = apps.get_model("governance", "Ballot").objects.filter(roll_weight=0)
    voters = apps.get_model("governance", "Participant").objects.filter(no_vote_reason="")
    for meeting_id in set(ballots.values_list("resolution__item__meeting", flat=True)):
        weight = voters.filter(meeting=meeting_id).aggregate(votes=Sum("vote_weight", default=0))["votes"]
        ballots.filter(resolution__item__meeting=meeting_id).update(roll_weight=weight)


class Migration(migrations.Migration):
    dependencies = [
        ("governance", "0025_outgoing_members_do_not_stand"),
        ("membership", "0009_assumed_deadlines"),
        ("outbox", "0004_relay_reports"),
    ]

    operations = [
        migrations.RunPython(record_invitations, migrations.RunPython.noop),
        migrations.RunPython(fill_roll_weights, migrations.RunPython.noop),
    ]
