"""« Écrire », from a group, from one of its meetings, and from the list of roles."""

from collections.abc import Iterable

from association.correspondence.entry_points import RecordWriteView, TermListWriteView
from association.groups.mail_audiences import GROUP_MEMBERS, get_member_keys
from association.groups.models import Invitee
from association.groups.services.recipients import get_invitees_to_convene


class WriteToGroupView(RecordWriteView):
    audience = GROUP_MEMBERS

    def get_recipient_keys(self) -> Iterable[int]:
        return get_member_keys(self.object)


class WriteToRolesView(TermListWriteView):
    audience = GROUP_MEMBERS


class WriteToInviteesView(RecordWriteView):
    """« Écrire », for those who are invited to a meeting or attended it, or else who would be invited."""

    audience = GROUP_MEMBERS

    def get_recipient_keys(self) -> Iterable[int]:
        meeting = self.object
        if meeting.convened_at is None:
            return [invitee.person_id for invitee in get_invitees_to_convene(meeting)]
        invited = meeting.invitees.still_valid()
        present = meeting.invitees.filter(presence__in=Invitee.Presence.present())
        return [*invited.values_list("person", flat=True), *present.values_list("person", flat=True)]
