"""The sentences that announce who is elected in a round, written from its result sheet alone.

They agree with a candidate's title (« Mme », « M. »). Without one, or with « Dr », they are turned so that
nothing has to agree. Seats are never numbered: they are named by their office or their college.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.utils.text import capfirst

from association.governance.bodies.models.bodies import Seat
from association.governance.votes.result_sheet import are_figures_withheld, get_weighted_totals
from cms.core.french import add_article, agree, elide, format_count, format_list


@dataclass(frozen=True)
class OfficeWords:
    """How the holder of an office is called, and the office itself, with its article."""

    masculine: str
    feminine: str
    name: str


OFFICE_WORDS: dict[str, OfficeWords] = {
    Seat.Office.PRESIDENT: OfficeWords("président", "présidente", "la présidence"),
    Seat.Office.VICE_PRESIDENT: OfficeWords("vice-président", "vice-présidente", "la vice-présidence"),
    Seat.Office.SECRETARY: OfficeWords("secrétaire", "secrétaire", "le poste de secrétaire"),
    Seat.Office.TREASURER: OfficeWords("trésorier", "trésorière", "le poste de trésorier"),
}


@dataclass(frozen=True)
class Nominee:
    """A candidate as a result names them.

    Attributes:
        votes: None if the figures are withheld, or if it is their list that got the votes.
        tie_break: The reason why they were chosen among tied candidates.
    """

    name: str
    title: str = ""
    organisation: str = ""
    votes: int | None = None
    is_elected: bool = False
    is_tied: bool = False
    tie_break: str = ""

    @property
    def is_woman(self) -> bool:
        return self.title == "Mme"

    @property
    def has_known_gender(self) -> bool:
        return self.title in ("Mme", "M.")

    @property
    def formal_name(self) -> str:
        return f"{self.title} {self.name}".strip()

    def __str__(self) -> str:
        return f"{self.formal_name} ({self.organisation})" if self.organisation else self.formal_name

    @property
    def tie_break_clause(self) -> str:
        return f", après départage ({self.tie_break})" if self.tie_break else ""

    @property
    def with_votes(self) -> str:
        votes = "" if self.votes is None else f", {self.votes} voix"
        return f"{self}{votes}{self.tie_break_clause}"


@dataclass(frozen=True)
class Contest:
    """The open seats of one post in a round, and its candidates, most votes first.

    Attributes:
        body: The body after « de »: « du conseil d’administration ». Empty in sheets before version 5.
        label: The name that the network gave to an officer's seat, such as « Trésorerie adjointe ».
    """

    seats: int
    nominees: Sequence[Nominee]
    body: str = ""
    college: str = ""
    office: str = ""
    label: str = ""

    @property
    def office_words(self) -> OfficeWords | None:
        """The usual words for its office, unless it has none or the network named it otherwise."""
        words = OFFICE_WORDS.get(self.office)
        if words is None:
            return None
        usual_labels = ("", words.masculine, words.feminine, Seat.Office(self.office).label.lower())
        return words if self.label.lower() in usual_labels else None

    @property
    def is_office(self) -> bool:
        return bool(self.office or self.label)

    @property
    def destination(self) -> str:
        """What one is elected to: « à la présidence », « au conseil d’administration »."""
        if self.is_office:
            return elide("à", self.subject)
        preposition, _, name = self.body.partition(" ")
        if not name:
            return ""
        return f"au {name}" if preposition == "du" else f"à {name}"

    @property
    def subject(self) -> str:
        """What is won: « la présidence », « un siège au conseil d’administration »."""
        if words := self.office_words:
            return words.name
        if self.is_office:
            return f"la fonction « {self.label} »"
        return f"un siège {self.destination}".strip()

    def describe_election_of(self, winners: Sequence[Nominee]) -> str:
        """Return « élue présidente » or « élus au conseil d’administration »."""
        are_women = all(winner.is_woman for winner in winners)
        plural = "s" if len(winners) > 1 else ""
        participle = f"élue{plural}" if are_women else f"élu{plural}"
        if words := self.office_words:
            return f"{participle} {words.feminine if are_women else words.masculine}{plural}"
        return f"{participle} {self.destination}".strip()

    def describe_mandate(self, term: str) -> str:
        """Return « , pour le collège « X », jusqu’à… ». Nothing comes between an office and its votes."""
        if self.is_office:
            return ""
        college = f"pour le collège « {self.college} »" if self.college else ""
        return "".join(f", {clause}" for clause in (college, term) if clause)


@dataclass(frozen=True)
class Announcement:
    """A sentence without its full stop, or the words that introduce several names.

    Attributes:
        is_decision: Whether it says who is elected.
    """

    words: str
    names: Sequence[str] = ()
    is_decision: bool = False

    def __str__(self) -> str:
        return f"{self.words} : {' ; '.join(self.names)}" if self.names else self.words


@dataclass(frozen=True)
class ContestMajority:
    """The absolute majority of one post in a round.

    Attributes:
        post: Its name after « pour »: « la présidence ».
        keys: Those of its candidates.
        valid: The votes expressed, of which `needed` is the absolute majority.
    """

    post: str
    keys: Sequence[str]
    valid: int
    needed: int


def get_contest_majorities(result_sheet: dict) -> list[ContestMajority]:
    """Return the majority of each post that got votes, or nothing if one majority holds for the whole round.

    Sheets before version 6 always have a single majority.
    """
    if "majorities" not in result_sheet:
        return []
    names = _name_posts(get_contests(result_sheet))
    rows = zip(names, result_sheet["contests"], result_sheet["majorities"], strict=True)
    majorities = [ContestMajority(name, keys, **figures) for name, (_, keys), figures in rows if keys]
    valid = get_weighted_totals(result_sheet).valid
    if all(majority.valid == valid for majority in majorities):
        return []
    return [majority for majority in majorities if majority.valid]


def _name_posts(contests: Sequence[Contest]) -> Iterator[str]:
    """Yield « la présidence » or « les sièges du collège « X » » for each contest."""
    subjects = [contest.subject for contest in contests]
    for contest in contests:
        college = f"du collège « {contest.college} »" if contest.college else ""
        if not contest.is_office:
            seats = agree(contest.seats, "le siège", "les sièges")
            yield f"{seats} {college}" if college else f"{seats} de membre {contest.body}".strip()
        elif college and subjects.count(contest.subject) > 1:
            yield f"{contest.subject} {college}"
        else:
            yield contest.subject


def get_contests(result_sheet: dict) -> list[Contest]:
    """Return the posts that were open in a round, with the result of each candidate."""
    if "posts" not in result_sheet:
        return _get_unnamed_contests(result_sheet)
    contests = []
    for post in result_sheet["posts"]:
        is_office = bool(post["office"] or post["label"])
        nominees = [
            _make_nominee(result_sheet, key, name, title, "" if is_office else organisation)
            for key, name, title, organisation in post["candidates"]
        ]
        contests.append(
            Contest(
                seats=post["seats"],
                nominees=_rank(nominees),
                body=post["body"],
                college=post["college"],
                office=post["office"],
                label=post["label"],
            )
        )
    return contests


def _get_unnamed_contests(result_sheet: dict) -> list[Contest]:
    """Read a sheet of before version 5, which only has the labels that the voters saw."""
    if "sitting" in result_sheet:
        names = [name for members in result_sheet["sitting"].values() for name in members]
        return [Contest(result_sheet["seats"], [Nominee(name, is_elected=True) for name in names])]
    labels = result_sheet["options"]
    return [
        Contest(seats, _rank([_make_nominee(result_sheet, key, labels[key]) for key in keys]))
        for seats, keys in result_sheet.get("contests", [(result_sheet["seats"], list(labels))])
    ]


def _make_nominee(
    result_sheet: dict, key: str, name: str, title: str = "", organisation: str = ""
) -> Nominee:
    is_elected = int(key) in result_sheet["seated"]
    if "method" in result_sheet:
        return Nominee(name, title, organisation, is_elected=is_elected)
    votes = None if are_figures_withheld(result_sheet) else get_weighted_totals(result_sheet).get_votes(key)
    tie_break = dict(result_sheet.get("chosen", [])).get(key, "")
    return Nominee(name, title, organisation, votes, is_elected, key in result_sheet["tied"], tie_break)


def _rank(nominees: Sequence[Nominee]) -> list[Nominee]:
    return sorted(nominees, key=lambda nominee: -(nominee.votes or 0))


def announce_round(result_sheet: dict, term: str = "") -> list[Announcement]:
    """Say who is elected in a round and who is not, with the votes of each, and which seats are left.

    Args:
        term: When the terms end, such as « jusqu’à l’assemblée générale de 2030 ». It is not given for
            offices.
    """
    by_list = "method" in result_sheet
    announcements = list(_announce_lists(result_sheet)) if by_list else []
    contests = get_contests(result_sheet)
    is_ambiguous = len(contests) > 1 and "posts" not in result_sheet
    for contest in contests:
        winners = [nominee for nominee in contest.nominees if nominee.is_elected]
        losers = [nominee for nominee in contest.nominees if not (nominee.is_elected or by_list)]
        announcements += _announce_contest(contest, winners, losers, term, is_ambiguous=is_ambiguous)
    return announcements


def _announce_lists(result_sheet: dict) -> Iterator[Announcement]:
    totals = get_weighted_totals(result_sheet)
    labels = result_sheet["options"]
    tie_breaks = dict(result_sheet.get("chosen", []))
    for key in sorted(labels, key=lambda key: -totals.get_votes(key)):
        won = len(result_sheet["sitting"].get(key, []))
        seats = format_count(won, "siège") if won else "aucun siège"
        if not are_figures_withheld(result_sheet):
            outcome = f"obtient {totals.get_votes(key)} voix et {seats}"
        else:
            outcome = f"obtient {seats}" if won else f"n’obtient {seats}"
        tie_break = f", après départage ({tie_breaks[key]})" if key in tie_breaks else ""
        yield Announcement(f"La {labels[key]} {outcome}{tie_break}")
    if tied := [f"la {labels[key]}" for key in result_sheet["tied"]]:
        yield _announce_tie(tied)


def _announce_contest(
    contest: Contest, winners: Sequence[Nominee], losers: Sequence[Nominee], term: str, *, is_ambiguous: bool
) -> Iterator[Announcement]:
    """Announce one contest. It `is_ambiguous` if it is one of several that the sheet does not name."""
    if len(winners) > 1:
        words = f"Sont {contest.describe_election_of(winners)}{contest.describe_mandate(term)}"
        yield Announcement(words, [winner.with_votes for winner in winners], is_decision=True)
    elif winners:
        rivals = losers if contest.seats == 1 and winners[0].votes is not None else []
        yield Announcement(_describe_single_winner(contest, winners[0], rivals, term), is_decision=True)
        if rivals:
            return
    elif is_ambiguous:
        if contest.seats == 1:  # Several seats are announced below.
            yield Announcement("Un siège reste à pourvoir")
    else:
        words = f"Personne n’est élu {contest.destination}".strip() + contest.describe_mandate("")
        yield Announcement(
            words if contest.nominees or not contest.body else f"{words}, faute de candidature"
        )
    if losers:
        words = _introduce_losers(contest, losers, has_winners=bool(winners))
        yield Announcement(words, [loser.with_votes for loser in losers])
    if tied := [add_article(loser.formal_name) for loser in losers if loser.is_tied]:
        yield _announce_tie(tied)
    left = contest.seats - len(winners)
    if left and contest.seats > 1:
        seats = format_count(left, "poste" if contest.is_office else "siège")
        yield Announcement(f"Il reste {seats} à pourvoir")


def _describe_single_winner(contest: Contest, winner: Nominee, rivals: Sequence[Nominee], term: str) -> str:
    mandate = contest.describe_mandate(term)
    if winner.has_known_gender:
        sentence = f"{winner} est {contest.describe_election_of([winner])}{mandate}"
    else:
        sentence = f"{capfirst(contest.subject)} revient {elide('à', winner)}{mandate}"
    if winner.votes is not None:
        comma = "" if winner.has_known_gender and not mandate else ","
        sentence += f"{comma} par {winner.votes} voix"
    if rivals:
        scores = [f"{rival.votes} {elide('à', rival)}" for rival in rivals]
        sentence += f" contre {format_list(scores)}"
    if winner.tie_break:
        sentence += f", à égalité{winner.tie_break_clause}"
    return sentence


def _introduce_losers(contest: Contest, losers: Sequence[Nominee], *, has_winners: bool) -> str:
    first = losers[0]
    if not has_winners and first.votes is not None:
        return agree(len(losers), "A obtenu", "Ont obtenu")
    if len(losers) > 1:
        return "Ne sont pas élues" if all(loser.is_woman for loser in losers) else "Ne sont pas élus"
    if first.has_known_gender:
        return "N’est pas élue" if first.is_woman else "N’est pas élu"
    return "N’obtient pas de poste" if contest.is_office else "N’obtient pas de siège"


def _announce_tie(names: Sequence[str]) -> Announcement:
    return Announcement(
        f"Il y a égalité entre {format_list(names)}" if names[1:] else f"Reste à départager {names[0]}"
    )
