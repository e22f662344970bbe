"""The « Mes instances » page: a person's upcoming and past meetings, and their mandates."""

from django.utils.text import capfirst
from django.views.generic import TemplateView

from association.governance.meetings.espace.my_meetings import (
    can_check_in,
    describe_answer,
    get_past_participations,
    get_upcoming_participations,
    is_answer_due,
)
from association.governance.meetings.services.approvals import get_decisions_to_carry_out
from association.governance.models import Mandate
from association.meetings.schedule import format_meeting_place, format_meeting_time
from association.membership.representatives.models import Representative
from association.people.espace.pages import PersonalAreaMixin
from cms.core.dated import today
from cms.site.pages.layout.pagination import paginate

PAST_MEETINGS_PER_PAGE = 20


class MyBodiesView(PersonalAreaMixin, TemplateView):
    title = "Mes instances"
    template_name = "association/governance/meetings/espace/my_bodies.html"
    needs_person = True

    def get_participation_context(self, participant):
        needs_answer = is_answer_due(participant)
        return {
            "line": participant,
            "meeting": participant.meeting,
            "when": capfirst(format_meeting_time(participant.meeting)),
            "where": format_meeting_place(participant.meeting),
            "owed": needs_answer,
            "now": can_check_in(participant),
            "answer_label": "" if needs_answer else describe_answer(participant, self.person),
        }

    def get_context_data(self, **kwargs):
        user = self.request.user
        mandates = Mandate.objects.visible_to(user).select_related("seat__body").with_represented()
        represented = Representative.objects.filter(person=self.person).select_related("organisation")
        past = get_past_participations(user).prefetch_related("meeting__approvals", "meeting__officers")
        return super().get_context_data(**kwargs) | {
            "coming": [
                self.get_participation_context(participant)
                for participant in get_upcoming_participations(user)
            ],
            "past": paginate(past, self.request.GET.get("page"), PAST_MEETINGS_PER_PAGE),
            "mandates": mandates.order_by("-start_on", "pk"),
            "represented": represented.order_by("-start_on", "pk"),
            "decisions": get_decisions_to_carry_out(self.person),
            "today": today(),
        }
