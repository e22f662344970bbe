"""The number of a heading, told apart from a dose, a stage or a grade with which its title may start.

Any punctuation may follow a number. Where a quantity could be written the same way, the neighbouring
headings decide. In doubt it is a part of the title, whose change is reported.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass

#: The words for a part of a document. Nothing but its word tells « Chapitre 2 » from « Stade 2 ».
PART_WORD = (
    r"(?i:§|(?:sous-)?(?:chapitre|partie|section|paragraphe|point|titre|rubrique|article|fiche|module|thème"
    r"|volet|axe|question|item|alinéa)s?\b|(?:chap|sect|par|art)\.)"
)
#: « n° », with the spaces around it, or a space.
NUMBER_SIGN = r"\s?(?:[Nn][°º]\s?)?"
NUMERAL = r"(?:\d{1,3}|[IVX]{1,6}|[ivx]{2,6}|[A-Za-z])(?![\w'’])"
#: « 4 », « 4.4 », « II-1 » or « b ».
NUMBER = rf"{NUMERAL}(?:[.-]{NUMERAL})*"
ORDINAL = r"(?i:\d+(?:è?re|er|è?me|e)|premi(?:er|ère)|seconde?|\w+ième)"
NUMBERED_TITLE_PATTERN = re.compile(
    rf"(?:(?P<word>{PART_WORD}){NUMBER_SIGN}|[(\[]|[Nn][°º]\s?)?(?P<number>{NUMBER})"
    r"(?P<separator>(?:\s?(?:bis|ter)\b)?[\s.:)\]/|°º_–—•·-]*)(?P<title>.*)"
)
#: « Deuxième partie : » or « Chapitre deux : ».
SPELLED_TITLE_PATTERN = re.compile(
    rf"(?:{ORDINAL}\s{PART_WORD}|{PART_WORD}\s(?:{ORDINAL}|(?i:une?|deux|trois|quatre|cinq|six|sept|huit|neuf|dix)))"
    r"\s?[.:)/–—-]\s*(?P<title>.+)"
)
#: What follows a quantity, as in « 6 mois de FOLFOX » or « 50 Gy ».
UNIT_PATTERN = re.compile(r"[a-zà-ÿµ%×,\d]|(?:Gy|M?UI|G/L|FU|AUC|T|[MG]Bq)\b")
#: The title of a chapter whose headings may be the values of a scale, such as « Selon le stade ».
SCALE = r"(?:stade|grade|ligne|palier|score|niveau|classe|groupe)"
SCALE_TITLE_PATTERN = re.compile(
    rf"\b(?:(?:selon|par|du)\s(?:l[ea]\s)?{SCALE}|{SCALE}[sx])\b|^{SCALE}$", re.IGNORECASE
)
ROMAN_VALUES = {"I": 1, "V": 5, "X": 10}


@dataclass(frozen=True)
class NumberedTitle:
    """A heading that starts with what may be its number, such as "4.4", after a word such as "chapitre"."""

    word: str
    number: str
    separator: str
    title: str

    @property
    def parts(self) -> list[str]:
        return re.split("[.-]", self.number)

    @property
    def ranks(self) -> set[int]:
        """The ranks that the end of its number may stand for: « I » is the first or the ninth."""
        numeral = self.parts[-1].upper()
        if numeral.isdecimal():
            return {int(numeral)}
        ranks = set()
        if len(numeral) == 1:
            ranks.add(ord(numeral) - ord("A") + 1)
        if set(numeral) <= set(ROMAN_VALUES):
            ranks.add(_read_roman(numeral))
        return ranks

    @property
    def may_be_stage(self) -> bool:
        """Whether it is written as a stage or a grade whose word is left out: « III : Chimiothérapie »."""
        is_on_a_scale = self.number.isdecimal() or set(self.number) <= {"I", "V"}
        return not self.word and is_on_a_scale and ":" in self.separator

    def follows(self, other: NumberedTitle | None) -> bool:
        if other is None or other.parts[:-1] != self.parts[:-1]:
            return False
        return any(rank - 1 in other.ranks for rank in self.ranks)

    def extends(self, other: NumberedTitle | None) -> bool:
        return other is not None and self.parts[:-1] == other.parts


def _read_roman(numeral: str) -> int:
    values = [ROMAN_VALUES[letter] for letter in numeral]
    following = [*values[1:], 0]
    return sum(-value if value < after else value for value, after in zip(values, following, strict=True))


def _split(heading: str) -> NumberedTitle | None:
    if spelled := SPELLED_TITLE_PATTERN.fullmatch(heading):
        return NumberedTitle("partie", "", ":", spelled["title"])
    match = NUMBERED_TITLE_PATTERN.fullmatch(heading)
    if match is None or not (match["title"] or match["word"]):
        return None
    word = match["word"] or ""
    return NumberedTitle(word.casefold(), match["number"], match["separator"], match["title"] or word)


def read_numbers(headings: Sequence[str], parent: str, children: Sequence[str]) -> list[NumberedTitle | None]:
    """Return the number and the title of sibling headings, or None for each one that has no number.

    Args:
        parent: The heading that they are under, or "".
        children: The first heading under each of them, or "".
    """
    candidates = [_split(heading) for heading in headings]
    numbered = [candidate for candidate in candidates if candidate and candidate.number]
    around = zip([None, *numbered], numbered, [*numbered[1:], None], strict=False)
    in_sequence = {
        own for before, own, after in around if own.follows(before) or (after and after.follows(own))
    }
    if not any(1 in candidate.ranks for candidate in numbered):
        # « 2 : réduire » and « 3 : arrêter » are grades.
        in_sequence = {candidate for candidate in in_sequence if ":" not in candidate.separator}
    # An author may skip a number.
    separators = {candidate.separator for candidate in in_sequence if candidate.separator.strip()}
    skipping = {candidate for candidate in numbered if candidate.separator in separators}
    in_sequence |= {candidate for candidate in skipping if not candidate.may_be_stage}
    titles = []
    for candidate, child in zip(candidates, map(_split, children), strict=True):
        is_extended = child is not None and child.extends(candidate)
        is_numbered = candidate and _is_numbered(candidate, parent, is_extended or candidate in in_sequence)
        titles.append(candidate if is_numbered else None)
    return titles


def _is_numbered(heading: NumberedTitle, parent: str, is_in_sequence: bool) -> bool:
    """Return whether a heading starts with its number. `is_in_sequence` says if others continue it."""
    punctuation = heading.separator.strip()
    is_spaced = heading.separator[-1:].isspace()
    may_have_unit = bool(UNIT_PATTERN.match(heading.title))
    if heading.word:
        return bool(punctuation) or not may_have_unit
    if heading.extends(_split(parent)) and (is_in_sequence or 1 in heading.ranks):
        return True
    # Chapters are numbered « I : Bilan », but what is under them, or has no capital, may be stages.
    is_roman_subheading = bool(parent) and not heading.number.isdecimal()
    if heading.may_be_stage and (is_roman_subheading or heading.title[0].islower()):
        return False
    is_usual = punctuation in (".", ")")
    if SCALE_TITLE_PATTERN.search(parent) and not (is_usual and heading.number.isdecimal()):
        return False
    if not punctuation:
        is_compound = len(heading.parts) > 1 and "-" not in heading.number
        return is_spaced and not may_have_unit and (is_in_sequence or is_compound)
    if not is_spaced and may_have_unit and not is_usual:  # As in « 5-FU » or « 1/2 dose ».
        return False
    if is_in_sequence:
        return True
    if "-" in heading.number:  # As in « 3-4 : réduire ».
        return False
    is_plain = is_spaced and heading.number[0].isdecimal() and (is_usual or len(heading.parts) > 1)
    return is_plain or 1 in heading.ranks
