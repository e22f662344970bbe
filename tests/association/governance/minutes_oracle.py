"""Recomputes the quorums and the results of a meeting from the French text of its minutes alone.

It imports nothing of the product. As for any reader, the last quorum and majority stated apply.
"""

import re
from dataclasses import dataclass, field
from fractions import Fraction

SHARES = {"un quart": Fraction(1, 4), "la moitié": Fraction(1, 2), "deux tiers": Fraction(2, 3)}
SHARE = f"({'|'.join(SHARES)})"
COLLEGE_COUNT = r"(\d+) sur (\d+), il en faut (\d+)"
ANSWERS = {"Pour": "for", "Contre": "against", "Abstention": "blank", "N’ont pas pris part au vote": "none"}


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
        set_aside: The members whose written votes were set aside by an update of the roll.
        in_writing: The members listed as having voted in writing.
        came: Those of them who attended, and whose written vote only counts while they are away.
        drops_unopened_votes: Whether they say that written votes on a text not voted on are not counted.
    """

    def __init__(self, lines):
        self.quorums = []
        self.texts = {}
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
        self.came += re.findall(r"(?:^|[:;] )([^,:;]+),[^;:]*? valable en son absence", line)
        if match := re.search(r"par correspondance.* pas comptés? : (.*)\.$", line):
            self.text.fallen += split_names(match[1])
        if match := re.search(rf"^({'|'.join(ANSWERS)}) \(\d+\) : (.*)\.$", line):
            for entry in match[2].split(", "):
                name = re.sub(r" \(\d+ voix\)", "", entry)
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
        text.all_members = find_number(r"il en fallait \d+ \(.*? de (\d+)\)", line)
