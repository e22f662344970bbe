"""The boards somebody may deposit for, and which of them a name in a file means."""

import re
from collections import defaultdict

from django.utils.functional import cached_property

from association.records.names import folded
from care.models import TumorBoard
from observatory.deposits.rules.headings import ARTICLES
from observatory.deposits.rules.vocabulary import Vocabulary
from observatory.models import BoardAlias

REFERENCE = re.compile(r"\br(\d{5,9})\b")
#: Words that tell no board from another.
IDLE = {*ARTICLES, "rcp", "reunion", "et"}


def label_of(board):
    """How our own files name it: « R00012 RCP sein – Hôpital Nord »."""
    return f"{board.reference} {board}"


def names_of(board):
    """Every text by which a file may designate a board."""
    department = board.organisation.department
    places = filter(None, (board.organisation, board.organisation.parent, board.centre))
    return [
        board.title,
        *((department.code, department.name) if department else ()),
        board.code_id and board.code.code or "",
        *(site.label for site in board.sites.all()),
        *(
            text
            for one in places
            for text in (one.name, one.display_name, one.short_name, one.city, one.finess or "")
        ),
    ]


class Directory:
    """by_keeper: the boards are those the account keeps in Mon espace; otherwise all, for staff."""

    def __init__(self, user, by_keeper=False):
        self.user, self.by_keeper = user, by_keeper

    def allowed(self):
        boards = TumorBoard.objects.visible_to(self.user) if self.by_keeper else TumorBoard.objects.all()
        return boards.validated()

    @cached_property
    def _all(self):
        boards = TumorBoard.objects.validated().select_related(
            "organisation__parent", "organisation__department", "centre", "code"
        )
        return list(boards.prefetch_related("sites"))

    @cached_property
    def boards(self):
        """{key: TumorBoard}, by name."""
        allowed = set(self.allowed().values_list("pk", flat=True))
        return {one.pk: one for one in sorted(self._all, key=str) if one.pk in allowed}

    @cached_property
    def aliases(self):
        return list(BoardAlias.objects.filter(board__in=self.allowed()).select_related("board__organisation"))

    def vocabulary(self):
        """Of the whole region: a line of another 3C is left aside, and refuses nothing."""
        boards = [[label_of(board), *names_of(board)] for board in self._all]
        return Vocabulary(boards, [alias.name for alias in self.aliases])

    @cached_property
    def words(self):
        """{key of a board: its words}."""
        return {key: set(folded(" ".join(names_of(board))).split()) for key, board in self.boards.items()}

    @cached_property
    def _by_alias(self):
        found = defaultdict(list)
        for alias in self.aliases:
            found[folded(alias.name)].append(alias)
        return found

    def meant_by(self, label):
        """(the key of the board or None, whether that is sure enough not to ask)."""
        name = folded(label)
        if reference := REFERENCE.search(name):
            key = int(reference[1])
            return (key, True) if key in self.boards else (None, False)
        aliases = self._by_alias.get(name, ())
        if own := [alias.board_id for alias in aliases if alias.noted_by_id == self.user.pk]:
            return own[-1], True
        if len({alias.board_id for alias in aliases}) == 1:
            return aliases[0].board_id, False
        words = set(name.split()) - IDLE
        exact = [key for key, known in self.words.items() if words and words <= known]
        if len(exact) > 1:  # « RCP sein » is not « RCP sein de recours »
            exact = [key for key in exact if set(folded(self.boards[key].title).split()) - IDLE <= words]
        if len(exact) == 1:
            return exact[0], True
        near = [
            key for key, known in self.words.items() if words and all(_begins(word, known) for word in words)
        ]
        return (near[0] if len(near) == 1 else None), False


def _begins(word, known):
    return any(one.startswith(word) for one in known)
