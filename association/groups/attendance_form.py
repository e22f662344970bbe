"""The base attendance form of a meeting, shared by the group's lead and by staff."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import forms

from association.groups.models import GroupMeeting, Invitee
from association.groups.services import recipients

if TYPE_CHECKING:
    from django.forms import BoundField


Presence = Invitee.Presence
#: The presence that is preselected for each answer, so that only the differences need to be entered.
DEFAULT_PRESENCE_BY_ANSWER = {
    Invitee.Answer.ON_SITE: Presence.ON_SITE,
    Invitee.Answer.REMOTE: Presence.REMOTE,
    Invitee.Answer.NO: Presence.EXCUSED,
}
PRESENT_CHOICES = [(choice.value, choice.label) for choice in (Presence.ON_SITE, Presence.REMOTE)]


class AttendanceForm(forms.Form):
    """A form with one presence field for each invitee, and for each other member of the group on that day.

    Its cleaned data are the keyword arguments of take_attendance(). A subclass adds fields for other
    attendees, and defines `others(data)` to return them as (Person, presence) pairs.
    """

    def __init__(self, *args, meeting: GroupMeeting, **kwargs) -> None:
        super().__init__(*args, **kwargs)
        invitees = meeting.invitees.select_related("person", "organisation")
        self.rows = {f"i{invitee.pk}": invitee for invitee in invitees}
        self.rows |= {
            f"p{invitee.person_id}": invitee for invitee in recipients.get_unlisted_members(meeting)
        }
        for name, invitee in self.rows.items():
            self.fields[name] = forms.ChoiceField(
                label=invitee.person.formal_name,
                choices=Presence,
                required=False,
                initial=invitee.presence or DEFAULT_PRESENCE_BY_ANSWER.get(invitee.answer, ""),
                widget=forms.RadioSelect,
            )

    @property
    def lines(self) -> list[tuple[Invitee, BoundField]]:
        """Each invitee, saved or not, with its field."""
        return [(invitee, self[name]) for name, invitee in self.rows.items()]

    def clean(self):
        data = super().clean()
        if self.errors:
            return data
        chosen = [(invitee, data[name]) for name, invitee in self.rows.items()]
        added = [(invitee.person, presence) for invitee, presence in chosen if presence and not invitee.pk]
        return {
            "presences": {invitee.pk: presence for invitee, presence in chosen if invitee.pk},
            "added": [*added, *self.get_extra_attendees(data)],
        }
