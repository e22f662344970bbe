"""The console page « Codes de vote », which prints tickets in advance for members without an account."""

from django.contrib import messages
from django.shortcuts import redirect
from django.utils.text import slugify

from association.governance.meetings.console.pages import BaseConsolePageView
from association.governance.models import VotingCode
from association.governance.votes.code_tickets import render_code_tickets_pdf
from association.governance.votes.services import voting_codes
from cms.backoffice.private_files import generated_file_response
from cms.core.errors import BusinessRuleError


class PrintedCodesView(BaseConsolePageView):
    page_title = "Codes de vote"
    template_name = "backoffice/governance/console/printed_codes.html"

    def get_context_data(self, **kwargs):
        waiting = voting_codes.get_members_needing_code(self.meeting)
        return super().get_context_data(**kwargs) | {
            "meeting": self.meeting,
            "waiting": waiting,
            "printed": VotingCode.objects.filter(participant__in=waiting).count(),
        }

    def post(self, request, pk):
        try:
            codes = voting_codes.issue_codes_for_printing(meeting=self.meeting, user=request.user)
        except BusinessRuleError as error:
            messages.error(request, str(error))
            return redirect(request.path)
        return generated_file_response(
            render_code_tickets_pdf(self.meeting, codes), f"codes-de-vote-{slugify(self.meeting.title)}.pdf"
        )
