"""The directory of boards as the browser needs it to recognise their names in a file."""

from collections.abc import Iterable

from association.records.names import normalize_for_search
from care.models import TumorBoard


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
