"""The back-office home page, and « Toutes les tâches », which lists the tasks that do not fit on it.

A user's own tasks are computed at each visit. What an administrator only keeps an eye on is an `Overview`,
which the worker computes every five minutes.
"""

from dataclasses import dataclass
from datetime import timedelta

from django.contrib.auth import get_user_model
from django.db.models import Q
from django.http import HttpRequest
from django.utils import timezone
from django.views.generic import TemplateView
from wagtail import hooks
from wagtail.admin.ui.components import Component
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin

from cms.backoffice import dashboard, first_steps, overview, roles
from cms.core import precomputed
from cms.core.french import french_date, french_time
from cms.ops.monitoring import site_state

#: The panels of Wagtail that are kept for those who write pages. Its panel of pages to review is never kept,
#: because it repeats a task.
PAGE_EDITOR_PANELS = ("user_objects_in_workflow_moderation", "recent_edits", "locked_pages")


@dataclass(frozen=True)
class Overview:
    """What the worker found for one administrator. It grants nothing: permissions are checked at each visit.

    Attributes:
        figures: The key figures, each with the permission that it needs.
        task_permissions: The permissions of the high-priority tasks that the administrator had to see. Among
            the tasks of colleagues, the home page only computes these, so one that is done vanishes at once.
        has_steps: Whether the onboarding checklist was unfinished.
    """

    figures: list[tuple[str, overview.Figure]]
    task_permissions: set[str]
    has_steps: bool


def store_overviews() -> None:
    """Compute and keep the overview of each administrator."""
    hooks.search_for_hooks()  # The apps register their tasks and figures with their hooks.
    is_administrator = Q(is_superuser=True) | Q(groups__name=roles.Role.NETWORK_ADMINISTRATOR.label)
    for user in get_user_model().objects.filter(is_administrator, is_active=True).distinct():
        permissions = roles.get_responsibilities(user)
        tasks = dashboard.get_user_panels(user, permissions.own, permissions.team, dashboard.Priority.HIGH)
        found = Overview(
            overview.get_figures(user, timezone.localdate()),
            {task.permission for task in tasks},
            bool(first_steps.get_steps(user)),
        )
        precomputed.store(f"overview:{user.pk}", found, lifetime=timedelta(minutes=15))


class TodayPanel(Component):
    """The component that greets the user and lists their tasks. Wagtail's own panels come after it."""

    name = "today"
    template_name = "cms/backoffice/home/today.html"
    order = 50

    def __init__(self, request: HttpRequest) -> None:
        self.user = request.user
        permissions = roles.get_responsibilities(self.user)
        self.own_permissions = permissions.own
        self.team_permissions = permissions.team
        #: Whether to show the onboarding checklist even though the user dismissed it.
        self.shows_dismissed_steps = "premiers-pas" in request.GET

    @property
    def wagtail_panel_names(self) -> tuple[str, ...]:
        """The names of Wagtail's own panels that the user needs."""
        return PAGE_EDITOR_PANELS if "wagtailcore.add_page" in self.own_permissions else ()

    def get_recovery_summary(self) -> site_state.StateLine | None:
        """Return whether the site can be recovered, once it is on a server, for those who watch over it."""
        if site_state.is_public() and self.user.has_perm("jobs.view_periodicjob"):
            return site_state.get_recovery_summary()
        return None

    def get_context_data(self, parent_context):
        groups = [group.name for group in self.user.groups.all()]
        is_administrator = self.user.is_superuser or roles.Role.NETWORK_ADMINISTRATOR.label in groups
        today = timezone.localdate()
        found = None
        computed_at = None
        figures = []
        if is_administrator:
            stored = precomputed.load(f"overview:{self.user.pk}")
            found = stored.value
            computed_at = stored.computed_at
            figures = found.figures if found else overview.get_figures(self.user, today)
        steps = first_steps.get_steps(self.user) if not found or found.has_steps else []
        is_dismissed = not self.shows_dismissed_steps and first_steps.is_dismissed_by(self.user)
        watched = self.team_permissions & found.task_permissions if found else self.team_permissions
        panels = dashboard.get_home_panels(self.user, self.own_permissions, watched)
        role_names = ", ".join(groups)
        if not role_names and self.user.is_superuser:
            role_names = "Administration technique"
        done_steps = [status for status in steps if status.is_done]
        allowed_figures = [figure for permission, figure in figures if self.user.has_perm(permission)]
        return {
            "first_name": self.user.first_name,
            "day": french_date(today, "l j F Y"),
            "roles": role_names,
            "recovery": self.get_recovery_summary(),
            # On a live site, an urgent task comes before the first steps.
            "has_emergency": site_state.is_public() and any(panel.is_urgent for panel in panels),
            "steps": steps,
            "steps_done": len(done_steps),
            "steps_dismissible_id": first_steps.DISMISSIBLE_ID,
            "are_steps_dismissed": is_dismissed,
            "dashboard_panels": panels,
            "quick_links": dashboard.get_quick_links(self.own_permissions, self.team_permissions),
            "figures": allowed_figures,
            "computed_at": french_time(computed_at),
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
        user = self.request.user
        shows_team = "equipe" in self.request.GET
        permissions = roles.get_responsibilities(user)
        own = permissions.own
        team = permissions.team
        if shows_team:
            panels = list(dashboard.get_panels(user, own, team))
        else:
            panels = list(dashboard.get_user_panels(user, own, team))
        return super().get_context_data(
            dashboard_panels=panels, shows_team=shows_team, can_view_team=bool(team - own), **kwargs
        )
