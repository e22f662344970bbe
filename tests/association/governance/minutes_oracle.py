"""Recomputes the quorums, results and elections of a meeting from the French text of its minutes alone.

It imports nothing of the product. As for any reader, the last quorum and majority stated apply.
"""

import re
from dataclasses import dataclass, field
from fractions import Fraction

SHARES = {"un quart": Fraction(1, 4), "la moitié": Fraction(1, 2), "deux tiers": Fraction(2, 3)}
SHARE = f"({'|'.join(SHARES)})"
COLLEGE_COUNT = r"(\d+) sur (\d+), il en faut (\d+)"
ANSWERS = {"Pour": "for", "Contre": "against", "Abstention": "blank", "N’ont pas pris part au vote": "none"}
#: Every candidate has this first name, and is known by the last name that follows it.
CANDIDATE = r"Candide (\w+)(?: \([^)]*\))?"
CONTEST_START = (
    r"(?=Sont élue?s|Personne n’est élu|(?:Mme|M\.) Candide [^.:;]*? est élu|(?:La|Le|Un) [^.:]*? revient)"
)


@dataclass(frozen=True)
class Quorum:
    counted: int
    entitled: int
    required: int
    reached: bool


@dataclass
class Text:
    """What became of a text. `totals` is in votes, by answer, and is None if the figures are withheld."""

    quorum: Quorum | None = None
    majority: str = ""
    is_voted: bool = False
    totals: dict[str, int] | None = None
    #: The votes of the electors, whether they voted or not, and those of all the members if they are stated.
    electorate: int = 0
    all_members: int = 0
    #: The answer and the number of votes of each member, in a recorded vote.
    named: dict[str, tuple[str, int]] = field(default_factory=dict)
    #: What follows each member's name there: who cast its vote.
    voters: dict[str, str] = field(default_factory=dict)
    casting_vote: str = ""
    printed_as_adopted: bool = False
    #: The members whose vote by correspondence fell.
    fallen: list[str] = field(default_factory=list)

    def is_adopted(self, totals):
        """Apply the stated majority to these totals."""
        if "pour et contre" in self.majority:
            base = totals["for"] + totals["against"]
        elif "tous les votes" in self.majority:
            base = sum(totals.values())
        else:
            base = self.electorate if "présentes" in self.majority else self.all_members
        if self.casting_vote:
            assert totals["for"] == totals["against"]
            return self.casting_vote == "for"
        share = SHARES[re.search(SHARE, self.majority)[1]]
        return totals["for"] >= max(1, get_minimum(share, base, self.majority.startswith("plus")))


@dataclass
class Contest:
    """The candidates for one post in a round. `votes` is empty if the figures are withheld."""

    seats: int
    votes: dict[str, int]
    printed_as_elected: set[str]
    #: The winners who are said to have been chosen among tied candidates.
    chosen: set[str]

    def get_elected(self, needed):
        """Return who has enough votes, and no more rivals as well placed than there are other seats."""
        eligible = {name: votes for name, votes in self.votes.items() if votes >= needed}
        elected = set()
        for name, votes in eligible.items():
            ahead = sum(other > votes for other in eligible.values())
            level = sum(other == votes for other in eligible.values())
            if ahead + level <= self.seats or (name in self.chosen and ahead < self.seats):
                elected.add(name)
        return elected


def read_contests(words):
    """Return the contests of the sentences that announce a round, in the minutes or on a screen."""
    contests = []
    for part in re.split(CONTEST_START, words)[1:]:
        announcement = re.split(r"Ne sont pas|N’est pas|N’obtient|Ont obtenu|A obtenu| contre |Il y a", part)[
            0
        ]
        winners = re.findall(CANDIDATE, announcement)
        votes = dict(re.findall(rf"{CANDIDATE}, (\d+) voix", part))
        votes |= {name: number for number, name in re.findall(rf"(\d+) (?:à|au) (?:\S+ )?{CANDIDATE}", part)}
        if match := re.search(r"par (\d+) voix", announcement):
            votes[winners[0]] = match[1]
        chosen = re.findall(rf"{CANDIDATE}, \d+ voix, après départage", part)
        if len(winners) == 1 and "après départage" in part:
            chosen = winners
        seats = max(len(winners) + find_number(r"Il reste (\d+)", part), 1)
        numbers = {name: int(number) for name, number in votes.items()}
        contests.append(Contest(seats, numbers, set(winners), set(chosen)))
    return contests


@dataclass
class Round:
    """A round of an election: the paragraph on its turnout, then the sentences of its result."""

    quorum: Quorum
    is_absolute: bool
    turnout: str
    words: str = ""

    @property
    def is_withheld(self):
        return "ne sont pas publiées" in self.turnout

    @property
    def valid(self):
        voters = find_number(r"(\d+) votants? ", self.turnout)
        cast = find_number(r"votants? \((\d+) voix", self.turnout, voters)
        return cast - find_number(r"(\d+) blanc", self.turnout) - find_number(r"(\d+) nul", self.turnout)

    def get_elected(self):
        contests = read_contests(self.words)
        standing = [contest for contest in contests if contest.votes]
        bases = [
            sum(contest.votes.values()) if contest.seats == 1 and len(contests) > 1 else self.valid
            for contest in standing
        ]
        minimums = [base // 2 + 1 if self.is_absolute else 1 for base in bases]
        if by_post := re.findall(r"de (\d+) voix pour [^(]*\((\d+) suffrage", self.turnout):
            expected = [(needed, base) for needed, base in zip(minimums, bases, strict=True) if base]
            assert [(int(needed), int(base)) for needed, base in by_post] == expected, self.turnout
        else:
            assert set(minimums) <= {find_number(r"majorité absolue est de (\d+)", self.turnout, 1)}, (
                self.turnout
            )
        rows = zip(standing, minimums, strict=True)
        return {name for contest, needed in rows for name in contest.get_elected(needed)}


def get_minimum(share, whole, is_strict):
    return next(n for n in range(whole + 2) if (n > share * whole if is_strict else n >= share * whole))


def find_number(pattern, line, default=0):
    match = re.search(pattern, line)
    return int(match[1]) if match else default


def split_names(names):
    return [re.sub(r", \d+ voix", "", name) for name in names.split(" ; ")]


class Minutes:
    """The reading of minutes. Each text must contain a mark of its own, such as « T1 ».

    Attributes:
        quorums: Every quorum stated, in order.
        texts: By mark.
        rounds: Those of the election, of which there is at most one.
        set_aside: The members whose written votes were set aside by an update of the roll.
        in_writing: The members listed as having voted in writing.
        came: Those of them who attended, and whose written vote only counts while they are away.
        drops_unopened_votes: Whether they say that written votes on a text not voted on are not counted.
    """

    def __init__(self, lines):
        self.quorums = []
        self.texts = {}
        self.rounds = []
        self.is_absolute = False
        self.set_aside = []
        self.in_writing = []
        self.came = []
        self.text = None
        self.majority = ""
        self.college_rule = None
        self.colleges = []
        self.drops_unopened_votes = any("pas été mis aux voix ne sont pas comptés" in line for line in lines)
        for line in lines:
            if mark := re.search(r"\bT\d\b", line):
                self.text = self.texts.setdefault(mark[0], Text())
            self._read_conditions(line)
            self._read_names(line)
            if re.search(r"la résolution est (adoptée|rejetée)", line):
                self._read_result(line)
            self._read_round(line)

    def _read_round(self, line):
        if match := re.search(r"L’élection a lieu à la majorité (\w+)", line):
            self.is_absolute = match[1] == "absolue"
        if re.match(r"\w+ tour, ", line):
            self.rounds.append(Round(self.quorums[-1], self.is_absolute, line))
        elif self.rounds and re.search(r"Candide|Sont élu|Personne n’est élu|Il reste", line):
            self.rounds[-1].words += f" {line}"

    def _read_conditions(self, line):
        if match := re.search(r"quorum (est|n’est pas) atteint : (.*?)(\. [A-Z]|\.$)", line):
            self.quorums.append(self.recompute_quorum(match[2]))
            assert self.quorums[-1].reached == (match[1] == "est"), line
        if match := re.search(r"Quorum par collège : ([^.]*)", line):
            self.colleges = [tuple(map(int, row)) for row in re.findall(COLLEGE_COUNT, match[1])]
        if match := re.search(r"Majorité requise : ([^.]*)", line):
            self.majority = match[1]

    def recompute_quorum(self, words):
        attendance, requirement, *others = words.split(" ; ")
        entitled = find_number(r"sur (\d+)", attendance)
        counted = sum(map(int, re.findall(r"(\d+) (?:sont|est|ont|a) ", attendance)))
        assert counted == find_number(r"soit (\d+)", attendance, counted), words
        required = 0
        self.college_rule = None
        if match := re.search(rf"au moins {SHARE}( plus une?)? de {entitled}\b", requirement):
            share = SHARES[match[1]]
            is_strict = bool(match[2])
            required = get_minimum(share, entitled, is_strict)
            self.college_rule = (share, is_strict) if "chaque collège" in requirement else None
        assert required == find_number(r"il en faut (\d+)", requirement), words
        colleges = [tuple(map(int, row)) for row in re.findall(COLLEGE_COUNT, " ".join(others))]
        is_reached = counted >= max(required, 1) and self._are_colleges_quorate(colleges)
        return Quorum(counted, entitled, required, is_reached)

    def _are_colleges_quorate(self, colleges):
        return all(
            counted >= get_minimum(self.college_rule[0], entitled, self.college_rule[1])
            for counted, entitled, _ in colleges
        )

    def _read_names(self, line):
        if match := re.search(r"Votes par écrit écartés[^(]*\(\d+\) : (.*)\.$", line):
            self.set_aside += split_names(match[1])
        if match := re.search(r"^(?:Vote par correspondance|Votants?) \(\d+\) : (.*)\.$", line):
            self.in_writing += split_names(match[1])
        for name in re.findall(r"(?:^|[:;] )([^,:;]+),[^;:]*? valable en son absence", line):
            self.came.append(re.sub(r".* en suppléance d(e |’)", "", name))
        if match := re.search(r"par correspondance.* pas comptés? : (.*)\.$", line):
            self.text.fallen += split_names(match[1])
        if match := re.search(rf"^({'|'.join(ANSWERS)}) \(\d+\) : (.*)\.$", line):
            for words in match[2].split(" ; "):
                entry, _, voter = words.partition(", ")
                name = re.sub(r" \(\d+ voix\)", "", entry)
                self.text.voters[name] = voter
                self.text.named[name] = (ANSWERS[match[1]], find_number(r"\((\d+) voix", entry, 1))
        if match := re.search(r"La voix prépondérante est celle .* Elle est (pour|contre) le texte", line):
            self.text.casting_vote = ANSWERS[match[1].capitalize()]

    def _read_result(self, line):
        text = self.text
        quorum = self.quorums[-1]
        text.is_voted = True
        text.quorum = quorum
        text.majority = self.majority
        text.printed_as_adopted = "est adoptée" in line
        if self.college_rule:
            assert self._are_colleges_quorate(self.colleges)
            assert sum(counted for counted, _, _ in self.colleges) == quorum.counted
        if "ne sont pas publiées" in line:
            text.electorate = find_number(r"\((\d+) voix\) pouvaient voter", line)
            return
        text.totals = {
            "for": find_number(r"(\d+) voix pour", line),
            "against": find_number(r"(\d+) contre", line),
            "blank": find_number(r"(\d+) (?:abstention|blanc)", line),
        }
        cast = sum(text.totals.values())
        electors = find_number(r"Participation : .* sur (\d+)", line, cast)
        text.electorate = find_number(r"Participation : .* sur \d+ \((\d+) voix", line, electors)
        stated = find_number(r"sur les (\d+) de tous les membres", line)
        text.all_members = find_number(r"il en fallait \d+ \(.*? de (\d+)\)", line, stated)
