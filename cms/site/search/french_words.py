"""The French lexicon, so that a real word is never corrected and an irregular form finds its headword.

french_words.txt.gz has a sorted line for each normalized form, followed by its headword when their stems
differ. .ci/build-french-words makes it from Grammalecte's dictionary.
"""

import gzip
import re
from bisect import bisect_left
from functools import cache
from pathlib import Path

from cms.site.search.stemming import MINOR_WORDS, STOP_WORDS

ELISION_PATTERN = re.compile(r"(j)(\w{2,})|(qu|[cdlmnst])([aeiou]\w+)")
#: A compound means something close to its base. The second prefixes also start unrelated French words.
CLEAR_PREFIXES = ("anti", "multi", "onco", "pluri", "post", "tele")
AMBIGUOUS_PREFIXES = ("auto", "inter", "intra", "neo", "peri", "pre")
MIN_BASE_LENGTH = 4


def split_elision(word: str) -> list[str]:
    """Return the two words of « jai » or « quil », typed without an apostrophe, or else the word itself.

    Except after « j », only common words are split off, because « Langlais » is a name.
    """
    match = ELISION_PATTERN.fullmatch(word)
    if not match or is_french_word(word):
        return [word]
    elided, rest = filter(None, match.groups())
    is_common = rest in STOP_WORDS or rest in MINOR_WORDS
    is_verb = elided == "j" and len(rest) >= MIN_BASE_LENGTH and is_french_word(rest)
    return [elided, rest] if is_common or is_verb else [word]


def find_base(word: str) -> str | None:
    """Return « surveillance » for « telesurveillance », or None if the word is not such a compound."""
    prefixes = CLEAR_PREFIXES if is_french_word(word) else CLEAR_PREFIXES + AMBIGUOUS_PREFIXES
    bases = (word.removeprefix(prefix) for prefix in prefixes if word.startswith(prefix))
    return next((base for base in bases if len(base) >= MIN_BASE_LENGTH and is_french_word(base)), None)


def is_french_word(word: str) -> bool:
    """Return whether a normalized word is in the lexicon, which has every plural and conjugated form."""
    return find_headword(word) is not None


def find_headword(word: str) -> str | None:
    """Return « dormir » for « dors », a regular form as it is, or None if the word is not French."""
    lexicon = _load_lexicon()

    def read_line(position: int) -> list[bytes]:
        start = lexicon.rfind(b"\n", 0, position) + 1
        return lexicon[start : lexicon.index(b"\n", position)].split()

    form = word.encode()
    line = read_line(bisect_left(range(len(lexicon) - 1), [form], key=read_line))
    return line[-1].decode() if line[0] == form else None


@cache
def _load_lexicon() -> bytes:
    """Read the lexicon when it is first needed. As one string it takes 6 MB, a tenth of a dictionary."""
    return gzip.decompress(Path(__file__).with_suffix(".txt.gz").read_bytes())
