"""The boards whose activity is counted, and what the browser needs to recognise their names in a file."""

from collections.abc import Iterable

from django.db.models import Q

from association.records.names import normalize_for_search
from care.boards.querysets import BoardQuerySet
from care.models import Change, TumorBoard
from observatory.uploads.models import Extract


def get_monitored_boards() -> BoardQuerySet:
    """Return the boards whose activity is uploaded, counted and expected. Some have no public page.

    The authority's validation decides what the directory publishes, not whether a board meets. So a draft is
    monitored, unless it is closed, refused, or proposed by a contact and not yet checked by staff. A board
    that has counts is always monitored, so that no total covers more boards than it says.
    """
    openings = Change.objects.filter(field=Change.OPENING)
    doubted = openings.filter(state__in=(Change.State.PROPOSED, Change.State.REFUSED)).values("entry")
    checked = openings.filter(state__in=(Change.State.CHECKED, Change.State.SENT)).values("entry")
    counted = Extract.boards.through.objects.filter(extract__withdrawn_on=None).values("tumorboard")
    is_trusted_draft = Q(closed_on=None) & (Q(pk__in=checked) | ~Q(pk__in=doubted))
    return TumorBoard.objects.filter(Q(validated_on__isnull=False) | is_trusted_draft | Q(pk__in=counted))


def format_board_label(board: TumorBoard) -> str:
    """Return a board's label in generated files: « R00012 RCP sein – Hôpital Nord »."""
    return f"{board.reference} {board}"


def get_board_names(board: TumorBoard) -> list[str]:
    """Return every text that a file may use to refer to a board."""
    department = board.organisation.department
    places = filter(None, (board.organisation, board.organisation.parent, board.centre))
    names = [board.title]
    if department:
        names += [department.code, department.name]
    if board.code and board.code.code:
        names.append(board.code.code)
    names += [site.label for site in board.sites.all()]
    for place in places:
        names += [place.name, place.display_name, place.short_name, place.city, place.finess or ""]
    return names


def serialize_boards(boards: Iterable[TumorBoard]) -> list[dict]:
    return [
        {
            "id": board.pk,
            "title": board.title,
            "name": str(board),
            "label": format_board_label(board),
            "words": sorted(set(normalize_for_search(" ".join(get_board_names(board))).split())),
        }
        for board in boards
    ]
