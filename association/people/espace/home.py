"""The home page of Mon espace: tasks first, then information."""

from django.views.generic import TemplateView

from association.people.espace import registry
from association.people.espace.pages import PersonalAreaMixin
from association.people.personal_calendar.sources import has_calendar_sources


class MemberAreaHomeView(PersonalAreaMixin, TemplateView):
    title = "Mon espace"
    template_name = "association/people/espace/home.html"

    def get_context_data(self, **kwargs):
        panels = registry.get_espace_panels(self.request)
        return super().get_context_data(**kwargs) | {
            "to_do": panels.tasks,
            "to_know": panels.information,
            "has_calendar": has_calendar_sources(),
        }
