"""The back-office home page, and « Toutes les tâches », which lists the tasks that do not fit on it."""

from django.http import HttpRequest
from django.utils import timezone
from django.views.generic import TemplateView
from wagtail.admin.ui.components import Component
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin

from cms.backoffice import dashboard, first_steps, overview, roles
from cms.core.french import french_date

#: The panels of Wagtail that are kept for those who write pages. Its panel of pages to review is never kept,
#: because it repeats a task.
PAGE_EDITOR_PANELS = ("user_objects_in_workflow_moderation", "recent_edits", "locked_pages")


class TodayPanel(Component):
    """The component that greets the user and lists their tasks. Wagtail's own panels come after it."""

    name = "today"
    template_name = "cms/backoffice/home/today.html"
    order = 50

    def __init__(self, request: HttpRequest) -> None:
        self.user = request.user
        self.own_permissions, self.team_permissions = roles.get_responsibilities(self.user)
        #: Whether to show the onboarding checklist even though the user dismissed it.
        self.shows_dismissed_steps = "premiers-pas" in request.GET

    @property
    def wagtail_panel_names(self) -> tuple[str, ...]:
        """The names of Wagtail's own panels that the user needs."""
        return PAGE_EDITOR_PANELS if "wagtailcore.add_page" in self.own_permissions else ()

    def get_context_data(self, parent_context):
        groups = [group.name for group in self.user.groups.all()]
        is_administrator = self.user.is_superuser or roles.Role.NETWORK_ADMINISTRATOR.label in groups
        today = timezone.localdate()
        steps = first_steps.get_steps(self.user)
        is_dismissed = not self.shows_dismissed_steps and first_steps.is_dismissed_by(self.user)
        panels = dashboard.get_home_panels(self.user, self.own_permissions, self.team_permissions)
        return {
            "first_name": self.user.first_name,
            "day": french_date(today, "l j F Y"),
            "roles": ", ".join(groups) or ("Administration technique" if self.user.is_superuser else ""),
            "steps": steps,
            "steps_done": sum(done for _, done in steps),
            "steps_dismissible_id": first_steps.DISMISSIBLE_ID,
            "are_steps_dismissed": is_dismissed,
            "dashboard_panels": panels,
            "quick_links": dashboard.get_quick_links(self.own_permissions, self.team_permissions),
            "figures": overview.get_figures(self.user, today) if is_administrator else [],
            "deadlines": overview.get_deadlines(self.user, today, panels) if is_administrator else [],
        }


class AllTasksView(WagtailAdminTemplateMixin, TemplateView):
    """The list of all the user's tasks. With `?equipe=1`, an administrator also sees those of colleagues."""

    template_name = "cms/backoffice/home/all_tasks.html"
    page_title = "Toutes les tâches"
    header_icon = "tasks"

    def get_breadcrumbs_items(self):
        return [*self.breadcrumbs_items, {"url": "", "label": self.page_title}]

    def get_context_data(self, **kwargs):
        user, shows_team = self.request.user, "equipe" in self.request.GET
        own, team = roles.get_responsibilities(user)
        if shows_team:
            panels = list(dashboard.get_panels(user, own, team))
        else:
            panels = list(dashboard.get_user_panels(user, own, team))
        return super().get_context_data(
            dashboard_panels=panels, shows_team=shows_team, can_view_team=bool(team - own), **kwargs
        )
