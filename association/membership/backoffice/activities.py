"""The registry of what members take part in or receive, which gives their list a column and a filter choice.

Example:

    @activities.register("note", "Dernière note", "Aucune note", "organisations.change_organisation")
    def get_note_dates(organisation_id):
        return Correspondence.objects.filter(organisations=organisation_id).annotate(day=F("dated_on"))
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from django.db.models import F, OuterRef, QuerySet, Subquery

from association.correspondence.models import Correspondence
from association.membership.models import Membership
from association.membership.services.messages import get_sent_messages
from cms.core.modules import is_available

if TYPE_CHECKING:
    from association.people.models import User

#: The tab of an organisation's detail page that holds the sections about attendance.
ATTENDANCE_TAB = "Participation"


@dataclass(frozen=True)
class Activity:
    """One kind of dated row about a member.

    Attributes:
        heading: The heading of the column that gives the latest date.
        absence_label: The label of the filter choice that finds the members without a recent row.
        get_rows: Given a reference to the organisation, it returns its rows, annotated with the date `day`.
    """

    name: str
    heading: str
    absence_label: str
    permission: str
    get_rows: Callable[[OuterRef], QuerySet]

    def get_last_dates(self) -> dict[int, date | None]:
        """Return the latest date for each membership, by primary key, in one query."""
        latest = self.get_rows(OuterRef("organisation")).order_by("-day").values("day")[:1]
        return dict(Membership.objects.order_by().values_list("pk", Subquery(latest)))


_activities: list[Activity] = []


def register(name: str, heading: str, absence_label: str, permission: str) -> Callable:
    """Register the decorated function as the `get_rows` of an Activity."""

    def decorator(get_rows: Callable) -> Callable:
        _activities.append(Activity(name, heading, absence_label, permission, get_rows))
        return get_rows

    return decorator


def get_activities(user: User) -> list[Activity]:
    return [
        activity
        for activity in _activities
        if user.has_perm(activity.permission) and is_available(activity.get_rows)
    ]


@register("note", "Dernière note", "Aucune note", "organisations.change_organisation")
def get_notes(organisation_id: OuterRef) -> QuerySet[Correspondence]:
    return Correspondence.objects.filter(kind="note", organisations=organisation_id).annotate(
        day=F("dated_on")
    )


register("email", "Dernier e-mail", "Aucun e-mail envoyé", "membership.change_membership")(get_sent_messages)
