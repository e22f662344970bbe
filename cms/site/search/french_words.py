"""The French lexicon, so that a real word is never corrected and an irregular form finds its headword.

french_words.txt.gz has a sorted line for each normalized form, followed by its headword when their stems
differ. .ci/build-french-words makes it from Grammalecte's dictionary.
"""

import gzip
from bisect import bisect_left
from functools import cache
from pathlib import Path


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
