"""Access to events for staff who do not manage training, such as the communication officer.

`catalogue.manage_events` opens the screens of courses, sessions and registrations through EventPolicy, and
filter_allowed() limits their rows to events. Whatever checks a model permission itself (imports, dashboard
panels, the outbox) stays closed.
"""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING

from django.db.models import Model, QuerySet
from wagtail.permission_policies import ModelPermissionPolicy
from wagtail.permissions import policy_registry

from training.catalogue.models import Course

if TYPE_CHECKING:
    from association.people.models import User

MANAGE_EVENTS = "catalogue.manage_events"


class EventPolicy(ModelPermissionPolicy):
    """The permission policy of a model, extended to those who manage events.

    Args:
        kind_lookup: The lookup from the model to the kind of its course, such as "course__kind".
        actions: What those who manage events may do.
    """

    def __init__(
        self, model: type[Model], kind_lookup: str, actions: Collection[str] = ("add", "change", "view")
    ) -> None:
        super().__init__(model)
        self.kind_lookup = kind_lookup
        self.actions = actions

    def user_has_permission(self, user, action):
        return super().user_has_permission(user, action) or self.is_limited_to_events(user, action)

    def is_limited_to_events(self, user: User, action: str) -> bool:
        """Return whether the user may perform an action on events, but not on training courses."""
        return (
            action in self.actions
            and user.has_perm(MANAGE_EVENTS)
            and not super().user_has_permission(user, action)
        )


def filter_allowed(queryset: QuerySet, user: User, action: str = "change") -> QuerySet:
    """Filter a queryset to events if the user is limited to them. The view still checks the permission."""
    policy = policy_registry.get_by_type(queryset.model)
    if policy.is_limited_to_events(user, action):
        return queryset.filter(**{policy.kind_lookup: Course.Kind.EVENT})
    return queryset


def has_permission(user: User, model: type[Model], action: str) -> bool:
    """Return whether the user may perform an action on the rows that filter_allowed() gives them."""
    return policy_registry.get_by_type(model).user_has_permission(user, action)
