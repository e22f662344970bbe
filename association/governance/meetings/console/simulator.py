"""The quorum simulator: the forecast from the answers so far, and the members to telephone."""

from django.utils.functional import cached_property

from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.console.pages import BaseConsolePageView
from association.governance.meetings.rules.meetings import MeetingState
from association.governance.meetings.services.quorum import get_quorum_forecasts
from association.meetings.schedule import format_meeting_time
from cms.core.primary_keys import parse_pk


class QuorumSimulatorView(BaseConsolePageView):
    """The simulator page. Ticked members count as attending; they are in the query string and never saved."""

    page_title = "Simulateur de quorum"
    template_name = "backoffice/governance/console/simulator.html"

    @cached_property
    def ticked(self) -> set[int]:
        participant_ids = {line.pk for line in self.sitting.roll.lines}
        return {parse_pk(value) for value in self.request.GET.getlist("vient")} & participant_ids

    @cached_property
    def sitting(self) -> LiveMeeting:
        return LiveMeeting(self.meeting)

    def get_context_data(self, **kwargs):
        baseline = get_quorum_forecasts(self.meeting)
        # The call list ignores the ticked boxes, so that it stays the same while the user works through it.
        to_call = list(dict.fromkeys(pk for _, participant_ids in baseline for pk in participant_ids))
        voting = [line for line in self.sitting.roll.lines if line.participant.has_vote]
        lines = {line.pk: line for line in voting}
        away = [line for line in voting if not line.will_attend and line.pk not in to_call]
        return super().get_context_data(**kwargs) | {
            "meeting": self.meeting,
            "when": format_meeting_time(self.meeting),
            "before": self.meeting.state in (MeetingState.DRAFT, MeetingState.CONVENED),
            "forecasts": [forecast for forecast, _ in get_quorum_forecasts(self.meeting, self.ticked)]
            if self.ticked
            else [forecast for forecast, _ in baseline],
            "ticked": self.ticked,
            "to_call": [lines[pk] for pk in to_call],
            "away": away,
            "answered": sum(bool(line.answer) for line in voting),
            "voting": len(voting),
            "reads_people": self.request.user.has_perm("people.view_person"),
        }
