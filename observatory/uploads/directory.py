"""The boards that a user may upload counts for, and the matching of names in a file to them."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.utils.functional import cached_property

from association.records.names import normalize_for_search
from care.models import TumorBoard
from observatory.models import BoardAlias
from observatory.uploads.rules.allowed_words import WordAllowList
from observatory.uploads.rules.patient_data_words import FRENCH_ARTICLES

if TYPE_CHECKING:
    from association.people.models import User


BOARD_REFERENCE_PATTERN = re.compile(r"\br(\d{5,9})\b")
#: These words do not distinguish one board from another.
STOP_WORDS = {*FRENCH_ARTICLES, "rcp", "reunion", "et"}


def format_board_label(board: TumorBoard) -> str:
    """Return a board's label in generated files: « R00012 RCP sein – Hôpital Nord »."""
    return f"{board.reference} {board}"


def get_board_names(board: TumorBoard) -> list[str]:
    """Return every text that a file may use to refer to a board."""
    department = board.organisation.department
    places = filter(None, (board.organisation, board.organisation.parent, board.centre))
    return [
        board.title,
        *((department.code, department.name) if department else ()),
        board.code_id and board.code.code or "",
        *(site.label for site in board.sites.all()),
        *(
            text
            for place in places
            for text in (place.name, place.display_name, place.short_name, place.city, place.finess or "")
        ),
    ]


class BoardDirectory:
    """The tumour boards available to one uploader.

    Args:
        by_directory_contact: True limits them to the boards that the user manages in Mon espace. Staff get
            all boards.
    """

    def __init__(self, user: User, by_directory_contact: bool = False) -> None:
        self.user, self.by_directory_contact = user, by_directory_contact

    def allowed(self) -> QuerySet[TumorBoard]:
        boards = (
            TumorBoard.objects.visible_to(self.user)
            if self.by_directory_contact
            else TumorBoard.objects.all()
        )
        return boards.validated()

    @cached_property
    def _all(self) -> list[TumorBoard]:
        boards = TumorBoard.objects.validated().select_related(
            "organisation__parent", "organisation__department", "centre", "code"
        )
        return list(boards.prefetch_related("sites"))

    @cached_property
    def boards(self) -> dict[int, TumorBoard]:
        """The allowed boards by id, sorted by name."""
        allowed = set(self.allowed().values_list("pk", flat=True))
        return {board.pk: board for board in sorted(self._all, key=str) if board.pk in allowed}

    @cached_property
    def aliases(self) -> list[BoardAlias]:
        return list(BoardAlias.objects.filter(board__in=self.allowed()).select_related("board__organisation"))

    def vocabulary(self) -> WordAllowList:
        """Build the allow-list from all boards, so that a row of another 3C does not reject the file."""
        boards = [[format_board_label(board), *get_board_names(board)] for board in self._all]
        return WordAllowList(boards, [alias.name for alias in self.aliases])

    @cached_property
    def words(self) -> dict[int, set[str]]:
        """The normalised words of each allowed board's names, by board id."""
        return {
            key: set(normalize_for_search(" ".join(get_board_names(board))).split())
            for key, board in self.boards.items()
        }

    @cached_property
    def _by_alias(self) -> dict[str, list[BoardAlias]]:
        aliases = defaultdict(list)
        for alias in self.aliases:
            aliases[normalize_for_search(alias.name)].append(alias)
        return aliases

    def match_board(self, label: str) -> tuple[int | None, bool]:
        """Return the id of the board that a label refers to (or None), and whether the match is certain."""
        name = normalize_for_search(label)
        if reference := BOARD_REFERENCE_PATTERN.search(name):
            board_id = int(reference[1])
            return (board_id, True) if board_id in self.boards else (None, False)
        aliases = self._by_alias.get(name, ())
        if own := [alias.board_id for alias in aliases if alias.noted_by_id == self.user.pk]:
            return own[-1], True
        if len({alias.board_id for alias in aliases}) == 1:
            return aliases[0].board_id, False
        words = set(name.split()) - STOP_WORDS
        exact = [board_id for board_id, board_words in self.words.items() if words and words <= board_words]
        if len(exact) > 1:  # « RCP sein » must not match « RCP sein de recours ».
            exact = [
                board_id
                for board_id in exact
                if set(normalize_for_search(self.boards[board_id].title).split()) - STOP_WORDS <= words
            ]
        if len(exact) == 1:
            return exact[0], True
        prefix_matches = [
            board_id
            for board_id, board_words in self.words.items()
            if words and all(_is_prefix_of_any(word, board_words) for word in words)
        ]
        return (prefix_matches[0] if len(prefix_matches) == 1 else None), False


def _is_prefix_of_any(prefix: str, words: Iterable[str]) -> bool:
    return any(candidate.startswith(prefix) for candidate in words)
