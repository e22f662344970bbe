"""The 3C that a board belonged to on a past day.

It is the first 3C that it left after that day, or else its current one. It leaves a 3C when an attachment of
its facility ends, or when a change of its own 3C field is accepted. The start dates of attachments are
ignored, because the oldest is often only the day on which the directory was filled.
"""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date

from django.db.models import F, OuterRef, Q, Subquery, Value
from django.db.models.functions import Coalesce

from association.organisations.models import Organisation
from care.models import CentreAttachment, Change, TumorBoard
from observatory.uploads.models import BoardMeetingQuerySet, MeetingCount

#: The successive 3Cs of a board, each with the first day on which it no longer belongs to it.
CentreHistory = list[tuple[date, Organisation | None]]


def get_meetings_with_centre() -> BoardMeetingQuerySet:
    """Return the current counts, each with `centre`: the id of its board's 3C on the day of the meeting."""
    changes = Change.objects.filter(
        entry=OuterRef("board"),
        state=Change.State.ACCEPTED,
        former_centre__isnull=False,
        decided_on__gt=OuterRef("on"),
    ).order_by("decided_on", "pk")
    attachments = CentreAttachment.objects.filter(
        Q(facility=OuterRef("board__organisation")) | Q(facility=OuterRef("board__organisation__parent")),
        end_on__gt=OuterRef("on"),
        end_on__lte=OuterRef("changed_on"),
    )
    centre = Coalesce(
        Subquery(attachments.order_by("end_on").values("centre")[:1]),
        Subquery(changes.values("former_centre")[:1]),
        "board__centre",
        output_field=CentreAttachment._meta.pk,
    )
    changed_on = Coalesce(Subquery(changes.values("decided_on")[:1]), date.max)
    return MeetingCount.objects.current().alias(changed_on=changed_on).annotate(centre=centre)


def load_centre_histories(boards: Iterable[TumorBoard]) -> dict[int, CentreHistory]:
    """Return the history of each board, by id. It reads their `organisation` and `centre`."""
    centres = Organisation.objects.order_by()
    left = defaultdict(list)
    by_facility = centres.filter(attached_facilities__end_on__isnull=False).annotate(
        left_on=F("attached_facilities__end_on"), change=Value(0), key=F("attached_facilities__facility")
    )
    by_board = centres.filter(lost_board_changes__state=Change.State.ACCEPTED).annotate(
        left_on=F("lost_board_changes__decided_on"),
        change=F("lost_board_changes__pk"),
        key=F("lost_board_changes__entry"),
    )
    for centre in by_facility.union(by_board, all=True).order_by("change"):
        left["board" if centre.change else "facility", centre.key].append((centre.left_on, centre))
    histories = {}
    for board in boards:
        parent_id = board.organisation.parent_id if board.organisation else None
        departures = [
            *left["facility", board.organisation_id],
            *left["facility", parent_id],
            *left["board", board.pk],
        ]
        departures.sort(key=lambda departure: departure[0])
        histories[board.pk] = [*departures, (date.max, board.centre)]
    return histories


def get_centre_on(history: CentreHistory, day: date) -> Organisation | None:
    for end_on, centre in history:
        if day < end_on:
            return centre
    _, current_centre = history[-1]
    return current_centre
