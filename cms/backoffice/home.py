"""The main component of the dashboard: onboarding checklist, today's tasks and quick links."""

from django.utils import timezone
from wagtail.admin.ui.components import Component

from cms.backoffice import dashboard, first_steps, roles
from cms.core.french import french_date


class TodayPanel(Component):
    """The component that greets the user and lists their tasks. Wagtail's own panels come after it."""

    name = "today"
    template_name = "backoffice/home/today.html"
    order = 50

    def __init__(self, request):
        self.user = request.user
        #: Network administrators and superusers can also display the tasks of their colleagues.
        self.shows_team_tasks = "equipe" in request.GET
        #: Whether to show the onboarding checklist even though the user dismissed it.
        self.shows_dismissed_steps = "premiers-pas" in request.GET

    def get_context_data(self, parent_context):
        groups = [group.name for group in self.user.groups.all()]
        own_permissions, team_permissions = roles.get_responsibilities(self.user)
        permissions = team_permissions if self.shows_team_tasks else own_permissions
        steps = first_steps.get_steps(self.user)
        is_dismissed = not self.shows_dismissed_steps and first_steps.is_dismissed_by(self.user)
        return {
            "first_name": self.user.first_name,
            "day": french_date(timezone.localdate(), "l j F Y"),
            "roles": ", ".join(groups) or ("Administration technique" if self.user.is_superuser else ""),
            "steps": steps,
            "steps_done": sum(done for _, done in steps),
            "steps_dismissible_id": first_steps.DISMISSIBLE_ID,
            "are_steps_dismissed": is_dismissed,
            "dashboard_panels": dashboard.get_dashboard_panels(self.user, permissions),
            "quick_links": dashboard.get_quick_links(permissions),
            "shows_team_tasks": self.shows_team_tasks,
            "can_view_team_tasks": own_permissions < team_permissions,
        }
