"""Updates the roll of a convened meeting, and warns those whose vote changes."""

from django.utils import timezone

from association.governance.meetings.services.participants import sync_participants
from association.governance.meetings.services.vote_warnings import warn_of_act, warn_of_renamed_holders


def update_roll(meeting):
    """Do sync_participants(), and return the participants it added. The caller holds the meeting.

    Whoever loses or regains their vote, or has another weight or college, is written to; so are those whose
    proxy they hold, if they lose it or change college. Staff could suspend a member just while the meeting
    opens.
    """
    convened = meeting.participants.filter(guest=False, invited_at__isnull=False)
    before = {line.pk: _right(line) for line in convened}
    colleges = {line.pk: line.college_id for line in convened}
    added = sync_participants(meeting)
    occasion = f"roll{timezone.now().timestamp()}"
    for line in convened.filter(pk__in=before):
        if _right(line) == before[line.pk]:
            continue
        warn_of_act(line, None, occasion, right_of=line)
        if not line.votes or colleges[line.pk] != line.college_id:
            for proxy in line.held.filter(ended_at=None):
                warn_of_act(proxy.giver, None, f"{occasion}:held", right_of=line)
    warn_of_renamed_holders(meeting)
    return added


def _right(line):
    return (line.voices, line.college_id) if line.votes else None
