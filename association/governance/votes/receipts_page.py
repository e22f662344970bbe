"""The page that lists the receipts of a secret ballot, for anybody with the link to check their own."""

from django.views.generic import TemplateView

from association.governance.meetings.rules.printed_codes import format_code_in_groups
from association.governance.votes.receipts import ReceiptsLink, read_receipts_cookie
from association.meetings.schedule import format_long_date
from cms.links.views import PersonalLinkMixin


class ReceiptsPage(PersonalLinkMixin, TemplateView):
    template_name = "association/governance/votes/receipts.html"
    link_class = ReceiptsLink
    target_name = "ballot"

    def get_context_data(self, **kwargs):
        ballot = self.ballot
        own = set(read_receipts_cookie(self.request))
        return super().get_context_data(**kwargs) | {
            "ballot": ballot,
            "day": format_long_date(ballot.resolution.item.meeting.starts_at),
            "receipts": [
                (format_code_in_groups(receipt), (ballot.pk, receipt) in own)
                for receipt in ballot.result_sheet.get("receipts", [])
            ],
        }
