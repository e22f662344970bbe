"""The screen projected in the meeting room: current item, quorum and check-in code."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.conf import settings
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView

from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.console.pages import ConsoleMixin
from association.governance.meetings.services.arrival_code import get_arrival_code
from association.governance.models import Ballot
from association.governance.votes.result_wording import describe_paper_ballots
from association.meetings.schedule import format_meeting_time
from cms.documents.qr_codes import qr_code_data_url

if TYPE_CHECKING:
    from association.governance.meetings.services.quorum import QuorumStatus


class BaseProjectorView(ConsoleMixin, TemplateView):
    """The base view of the projected screen.

    It shows totals. It names only those who voted with a code or counted paper ballots, so that they can
    check that nobody acted in their name.
    """

    def get_context_data(self, **kwargs):
        live_meeting = self.live_meeting
        # While an item is being discussed, only the quorum of its regime is shown.
        quorums = live_meeting.quorums[:1] if live_meeting.current else live_meeting.quorums
        code = get_arrival_code(self.meeting)
        question = live_meeting.votes.displayed_resolution if live_meeting.votes else None
        by_phone = bool(question and question.running and question.running.state == Ballot.State.OPEN)
        url = settings.SITE_URL + reverse("governance_vote")
        paper_ballots = describe_paper_ballots(question.last) if question and not question.running else ""
        shows_election_result = bool(question and question.resolution.is_election and not question.running)
        voters_by_code = question.last.voters_by_code if question and not by_phone else []
        return super().get_context_data(**kwargs) | {
            "live_meeting": live_meeting,
            "meeting": self.meeting,
            "when": format_meeting_time(self.meeting),
            "quorums": [(quorum, format_quorum_sentence(quorum)) for quorum in quorums],
            "question": question,
            "by_phone": by_phone,
            "paper_ballots": paper_ballots,
            "by_code": voters_by_code,
            "needs_full_screen": bool(voters_by_code or paper_ballots or shows_election_result),
            "code": f"{code[:3]} {code[3:]}",
            "address": url.partition("//")[2].rstrip("/"),
            "qr": qr_code_data_url(url),
        }

    @cached_property
    def live_meeting(self) -> LiveMeeting:
        return LiveMeeting(self.meeting)


class ProjectorView(BaseProjectorView):
    template_name = "association/governance/meetings/backoffice/console/projector.html"


class ProjectorLiveView(BaseProjectorView):
    """The live fragment of the projected screen, polled every few seconds."""

    template_name = "association/governance/meetings/backoffice/console/projector_live.html"

    def get(self, request, *args, **kwargs):
        return self.get_empty_refresh_response(self.live_meeting) or super().get(request, *args, **kwargs)


def format_quorum_sentence(live: QuorumStatus) -> str:
    """Summarise a quorum: « Le quorum est atteint : 46 présents ou représentés, il en faut 45. »"""
    count = live.quorum.whole
    plural = "s" if count.counted > 1 else ""
    attendance = f"{count.counted} présent{plural} ou représenté{plural}"
    if live.quorum.by_weight:
        attendance = f"{count.counted} voix présente{plural} ou représentée{plural}"
    if live.quorum.written:
        attendance = f"{attendance.replace(' ou ', ', ')} ou par correspondance"
    if live.reached:
        needed = f", il en faut {count.required}" if count.required else ""
        return f"Le quorum est atteint : {attendance}{needed}."
    if count.reached:
        names = [
            name for name, college_count in live.colleges if college_count.counted < college_count.required
        ]
        where = f"un collège, {names[0]}" if len(names) == 1 else f"{len(names)} collèges"
        return f"Quorum non atteint : {attendance}, il en manque dans {where}."
    return f"Quorum non atteint : {attendance}, il en manque {count.missing}."
