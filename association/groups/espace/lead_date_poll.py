"""The page on which a lead runs the date poll of a group."""

from typing import Any

from association.groups.espace.lead import LeadFormView, get_lead_page_url
from association.groups.espace.lead_meetings import MAILING_LIMIT_MESSAGE
from association.groups.models import GroupMeeting, WorkingGroup
from association.groups.services.date_polls import plan_polled_meeting
from association.meetings.date_poll_views import DatePollMixin, ProposeDatesForm
from cms.core.errors import BusinessRuleError
from cms.security.rate_limits import is_rate_limited


class LeadDatePollView(DatePollMixin, LeadFormView):
    template_name = "association/groups/espace/date_poll.html"
    plan_meeting = staticmethod(plan_polled_meeting)

    @property
    def owner(self) -> WorkingGroup:
        return self.group

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {"page_title": "Sondage de dates"}

    def propose_dates(self, form: ProposeDatesForm) -> str:
        if is_rate_limited(self.request, "group_mailing"):
            raise BusinessRuleError(MAILING_LIMIT_MESSAGE)
        return super().propose_dates(form)

    def get_meeting_url(self, meeting: GroupMeeting) -> str:
        return get_lead_page_url(self.group, "prochaine", meeting.pk)
