"""The screen projected in the meeting room: current item, votes, quorum and check-in code."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.conf import settings
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView

from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.console.pages import ConsoleMixin
from association.governance.meetings.services.arrival_code import get_arrival_code
from association.governance.models import VotingCode
from association.governance.votes.console.slides import build_slide
from association.meetings.schedule import format_meeting_time
from cms.documents.qr_codes import qr_code_data_url

if TYPE_CHECKING:
    from association.governance.meetings.services.quorum import QuorumStatus


class BaseProjectorView(ConsoleMixin, TemplateView):
    """The base view of the projected screen.

    It shows totals. Besides candidates, it names only those who voted with a code or counted paper ballots,
    so that they can check that nobody acted in their name.
    """

    def get_context_data(self, **kwargs):
        live_meeting = self.live_meeting
        # While an item is being discussed, only the quorum of its regime is shown.
        quorums = live_meeting.quorum_bars[:1] if live_meeting.current else live_meeting.quorum_bars
        code = get_arrival_code(self.meeting)
        slide = build_slide(live_meeting.votes) if live_meeting.votes else None
        url = settings.SITE_URL + reverse("governance_vote")
        shows_qr_code = slide is not None and slide.is_voting_open and self.needs_voting_page()
        return super().get_context_data(**kwargs) | {
            "live_meeting": live_meeting,
            "meeting": self.meeting,
            "when": format_meeting_time(self.meeting),
            "quorums": [(status, whole.bar, format_quorum_sentence(status)) for status, whole, _ in quorums],
            "slide": slide,
            "code": f"{code[:3]} {code[3:]}",
            "address": url.partition("//")[2].rstrip("/"),
            "qr": qr_code_data_url(url) if shows_qr_code else "",
        }

    def needs_voting_page(self) -> bool:
        """Return whether somebody votes with a code or an account, and not from a link of their own."""
        codes = VotingCode.objects.filter(participant__meeting=self.meeting)
        return bool(self.meeting.outside_convocation) or codes.exists()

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
