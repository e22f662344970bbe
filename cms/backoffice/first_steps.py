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

from cms.backoffice import launch_checklist
from cms.backoffice.screens import has_permission
from cms.core.modules import ModuleSwitch, is_available
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import get_last_result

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

    The list is empty once all the steps are done, or if the user lacks the permission for any of them.
    """
    available = [step for step in _steps if is_available(step.is_done)]
    if not all(has_permission(user, step.permission) for step in available):
        return []
    steps = [StepStatus(step, step.is_done()) for step in sorted(available, key=lambda step: step.rank)]
    return [] if all(status.is_done for status in steps) else steps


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
    description="Demandez un serveur dès maintenant, avec le message proposé. Vous pouvez continuer en "
    "attendant : vos données y seront transférées.",
)
def is_site_online() -> bool:
    return settings.DEMO or (launch_checklist.is_public() and get_last_result(Operation.MAIL).is_working)


# This step is registered here because cms.ops.backup must not import the back office.
@register(
    "Sauvegarder chaque nuit",
    "launch_checklist",
    rank=100,
    permission="jobs.view_periodicjob",
    description="En cas de panne ou d’erreur, vous perdrez au plus une journée de travail.",
)
def has_daily_backup() -> bool:
    return settings.DEMO or get_last_result(Operation.BACKUP).is_working
