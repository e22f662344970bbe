"""The form that names the chair, secretary and assessors, when a meeting opens or while it runs."""

from association.governance.meetings.console.forms import ConsoleFormView
from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.services import officers
from association.governance.models import Meeting, Presence
from cms.core.primary_keys import get_submitted_record

#: The form value for a secretary who is the console's user, and not a participant.
CURRENT_USER_VALUE = "moi"


class MeetingOfficersView(ConsoleFormView):
    page_title = "Bureau de séance"
    form_template = "association/governance/meetings/backoffice/console/officers.html"

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "live_meeting": LiveMeeting(self.meeting, self.selected_tab)
        }

    def perform(self) -> str:
        data = self.request.POST
        secretary = data.get("secretaire", CURRENT_USER_VALUE)
        chair = self.presence(data.get("preside"))
        roles = {
            "chair": chair,
            "secretary": None if secretary == CURRENT_USER_VALUE else self.presence(secretary),
            "assessors": [
                self.presence(presence_id) for presence_id in data.getlist("scrutateur") if presence_id
            ],
        }
        if self.meeting.state == Meeting.State.CONVENED:
            return f"{self.open_meeting(**roles)} {chair.person} préside la séance."
        officers.appoint_officers(meeting=self.meeting, user=self.request.user, **roles)
        return f"{chair.person} préside la séance."

    def presence(self, presence_id: str | None) -> Presence:
        rows = Presence.objects.filter(participant__meeting=self.meeting).select_related("person")
        return get_submitted_record(
            rows.exclude(person=None, delegate_name=""),
            presence_id,
            "Choisissez parmi les personnes présentes.",
        )
