"""A French dictionary lookup, so that spelling correction never replaces a real word."""

from functools import cache
from pathlib import Path

#: (inflected ending, dictionary ending) pairs, for feminine forms, plurals, participles and verbs.
INFLECTION_ENDINGS = (
    ("e", ""),
    ("e", "er"),
    ("ee", "er"),
    ("ent", "er"),
    ("ant", "er"),
    ("ale", "al"),
    ("aux", "al"),
)


def is_french_word(word: str) -> bool:
    """Return whether the dictionary has a normalized word, or its singular, masculine or infinitive."""
    singular = word[:-1] if word[-1:] in ("s", "x") else word
    forms = {word, singular}
    for inflected in (word, singular):
        forms.update(
            inflected.removesuffix(ending) + replacement
            for ending, replacement in INFLECTION_ENDINGS
            if inflected.endswith(ending)
        )
    return any(f"\n{form}\n" in _load_dictionary() for form in forms if form)


@cache
def _load_dictionary() -> str:
    """Return the dictionary, one word per line. It is only read when a word first needs checking."""
    return Path(__file__).with_suffix(".txt").read_text("ascii", errors="replace")
