"""The 3C that a board belonged to on a past day.

It is that of the first attachment of its facility to end after that day, or else the board's own. Start dates
are ignored, because the oldest is often only the day on which the directory was filled.
"""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date

from django.db.models import OuterRef, Q, Subquery
from django.db.models.functions import Coalesce

from association.organisations.models import Organisation
from care.models import CentreAttachment, TumorBoard
from observatory.uploads.models import BoardMeetingQuerySet, MeetingCount

#: The successive 3Cs of a board, each with the first day on which it no longer belongs to it.
CentreHistory = list[tuple[date, Organisation | None]]


def get_meetings_with_centre() -> BoardMeetingQuerySet:
    """Return the current counts, each with `centre`: the id of its board's 3C on the day of the meeting."""
    attachments = CentreAttachment.objects.filter(
        Q(facility=OuterRef("board__organisation")) | Q(facility=OuterRef("board__organisation__parent")),
        end_on__gt=OuterRef("on"),
    )
    centre = Coalesce(
        Subquery(attachments.order_by("end_on").values("centre")[:1]),
        "board__centre",
        output_field=CentreAttachment._meta.pk,
    )
    return MeetingCount.objects.current().annotate(centre=centre)


def load_centre_histories(boards: Iterable[TumorBoard]) -> dict[int, CentreHistory]:
    """Return the history of each board, by id. It reads their `organisation` and `centre`."""
    ended = defaultdict(list)
    for attachment in CentreAttachment.objects.exclude(end_on=None).select_related("centre"):
        ended[attachment.facility_id].append((attachment.end_on, attachment.centre))
    return {
        board.pk: [
            *sorted(
                ended[board.organisation_id] + ended[board.organisation.parent_id], key=lambda row: row[0]
            ),
            (date.max, board.centre),
        ]
        for board in boards
    }


def get_centre_on(history: CentreHistory, day: date) -> Organisation | None:
    return next((centre for end_on, centre in history if day < end_on), history[-1][1])
