"""The service that gives a new general assembly its usual texts and the elections that are due."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Exists, Max, OuterRef

from association.governance.meetings.services import agendas
from association.governance.meetings.services.minutes_approval import get_approval_text
from association.governance.models import Body, ItemKind, Mandate, Meeting
from association.governance.votes.rules.model_resolutions import get_model_resolutions
from association.governance.votes.seats_to_elect import get_seats_due
from association.governance.votes.services import resolutions
from association.governance.votes.services.election_preparation import (
    add_election_item,
    prepare_usual_election,
)
from association.membership.dues.models import DuesRate

if TYPE_CHECKING:
    from association.people.models import User

#: The usual item that is left out when nobody was co-opted.
CO_OPTIONS_TITLE = "Ratification des cooptations"


@transaction.atomic
def plan_meeting_with_votes(*, body: Body, user: User | None = None, **values: object) -> Meeting:
    """Create a draft as `plan_meeting()` does and, for a general assembly to come, prepare its votes.

    Each decision gets its model texts, whose blanks remain to be filled in. An election is announced for each
    body that has seats due, with its outgoing members, and for a board that has no seats yet.
    """
    meeting = agendas.plan_meeting(body=body, user=user, **values)
    if not body.is_assembly or meeting.is_past_end_time:
        return meeting
    facts = get_model_facts(meeting)
    for item in meeting.items.filter(kind=ItemKind.DECISION):
        if item.title == CO_OPTIONS_TITLE and not facts["co_opted"]:
            agendas.remove_item(item=item, user=user)
        else:
            resolutions.prepare_resolutions(
                item=item, texts=get_model_resolutions(item.title, **facts), user=user
            )
    for elected_body in dict.fromkeys(place.seat.body for place in get_seats_due(meeting)):
        item = add_election_item(meeting=meeting, body=elected_body, user=user)
        prepare_usual_election(item=item, user=user)
    for board in Body.objects.in_use().filter(kind=Body.Kind.BOARD, seats=None):
        add_election_item(meeting=meeting, body=board, user=user)
    return meeting


def describe_dues(year: int) -> str:
    """List the most recent rates of the dues up to a year, college by college."""
    rates = DuesRate.objects.filter(year__lte=year, college__in_use=True)
    rates = rates.filter(year=rates.aggregate(year=Max("year"))["year"] or year)
    return " ; ".join(
        f"{rate.college}, {rate.describe_amounts()}"
        for rate in rates.select_related("college", "bracket_field").order_by("college")
    )


def get_co_opted_names(meeting: Meeting) -> list[str]:
    """Return the names of the members co-opted since the body last met, who still sit."""
    mandates = Mandate.objects.active(meeting.day).filter(origin=Mandate.Origin.CO_OPTION)
    held = Meeting.objects.filter(body=meeting.body_id, state__in=Meeting.State.held(), without_quorum=False)
    if last := held.filter(starts_at__lt=meeting.starts_at).order_by("starts_at").last():
        recent = Mandate.objects.first_parts().filter(
            seat=OuterRef("seat"), person=OuterRef("person"), start_on__gte=last.day
        )
        mandates = mandates.filter(Exists(recent))
    return list(dict.fromkeys(str(mandate.person) for mandate in mandates.select_related("person")))


def get_model_facts(meeting: Meeting) -> dict:
    """Return the keyword arguments of `get_model_resolutions()` for the items of a meeting."""
    body = meeting.body
    subject = "comité" if body.kind == Body.Kind.COMMITTEE else body.get_kind_display().lower()
    return {
        "body": f"L’{subject}" if body.is_assembly else f"Le {subject}",
        "day": meeting.day,
        "minutes": get_approval_text(meeting),
        "dues": describe_dues(meeting.day.year + 1),
        "co_opted": get_co_opted_names(meeting),
    }
