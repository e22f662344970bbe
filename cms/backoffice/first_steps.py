"""The onboarding checklist that administrators of a new network see on the dashboard.

Each app registers its steps in its `first_steps` module. A step is a function that returns whether the step
is done, so the checklist updates itself:

    @first_steps.register(
        "Créer les collèges", "college:index", rank=20, permission="membership.view_college", description="…"
    )
    def has_colleges():
        return College.objects.exists()
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.conf import settings
from django.urls import reverse

from cms.backoffice.screens import has_permission
from cms.core.modules import ModuleSwitch, is_available
from cms.ops.jobs.health import run_health_checks
from cms.ops.monitoring.site_state import get_state_lines, is_public

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


#: The key in Wagtail's `UserProfile.dismissibles` that records that a user dismissed the checklist.
DISMISSIBLE_ID = "first_steps"


@dataclass(frozen=True)
class Step:
    """One step of the checklist. See `register()` for its fields."""

    title: str
    target: str | Callable
    rank: int
    permission: str
    description: str
    is_done: Callable

    @property
    def url(self) -> str:
        return self.target() if callable(self.target) else reverse(self.target)


_steps: list[Step] = []


def register(
    title: str, target: str | Callable[[], str], *, rank: int, permission: str, description: str
) -> Callable:
    """Register a step. The decorated function takes no argument and returns whether the step is done.

    Args:
        title: What the administrator must do.
        target: The URL name of the screen where it is done, or a function that returns the URL.
        rank: The position in the checklist. A step must come after those that it depends on.
        permission: The permission needed to do the step, as "app_label.codename".
        description: Why the step is useful.
    """

    def add(is_done):
        _steps.append(Step(title, target, rank, permission, description, is_done))
        return is_done

    return add


@dataclass(frozen=True)
class StepStatus:
    """A step of the checklist, and whether it is done."""

    step: Step
    is_done: bool


def get_steps(user: User) -> list[StepStatus]:
    """Return the steps in order, each with whether it is done.

    The list is empty once all the steps are done, or if the user lacks the permission for any of them. On a
    site that is public, hosting alone does not keep it open: the tasks of the home page take over.
    """
    available = [step for step in _steps if is_available(step.is_done)]
    if not all(has_permission(user, step.permission) for step in available):
        return []
    steps = [StepStatus(step, step.is_done()) for step in available if step.is_done is not is_site_online]
    if all(status.is_done for status in steps) and (settings.DEMO or is_public()):
        return []
    steps += [StepStatus(step, step.is_done()) for step in available if step.is_done is is_site_online]
    return sorted(steps, key=lambda status: status.step.rank)


def is_dismissed_by(user: User) -> bool:
    """Return whether the user has dismissed the checklist."""
    profile = getattr(user, "wagtail_userprofile", None)
    return bool(profile and profile.dismissibles.get(DISMISSIBLE_ID))


@register(
    "Choisir les modules",
    "modules",
    rank=1,
    permission="core.change_moduleswitch",
    description="Newsletters, formations, instances… Gardez ce que votre réseau utilise : le reste disparaît "
    "des menus.",
)
def has_chosen_modules() -> bool:
    return ModuleSwitch.objects.exists()


@register(
    "Mettre le site en ligne",
    "launch_checklist",
    rank=5,
    permission="jobs.view_periodicjob",
    description="Serveur, e-mails, sauvegardes : demandez ce qui manque, avec le message proposé. Vous "
    "pouvez continuer en attendant : vos données seront conservées.",
)
def is_site_online() -> bool:
    """The step is done only if every line of its page is in order."""
    return is_public() and all(line.is_ok for line in get_state_lines(run_health_checks()["checks"]))
