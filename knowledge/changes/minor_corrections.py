"""The rule that tells a typing error from a change of meaning. In doubt, a change is not minor."""

import re
import unicodedata
from collections.abc import Iterable
from difflib import SequenceMatcher

from knowledge.changes.passages import TOKEN_PATTERN, ChangedPassage

#: How many letters may be added, removed or replaced in one word. « vincristine » is 3 from « vinblastine ».
MAX_CHANGED_LETTERS = 2
PUNCTUATION = set(".,;:!?…'\"«»“”()[]")
#: The words that may be missing or typed twice.
SMALL_WORDS = {"", "a", "au", "aux", "d", "de", "des", "du", "en", "l", "la", "le", "les", "que", "qui", "se"}
NUMBER_WORDS = """zero un deux trois quatre cinq six sept huit neuf dix onze douze treize quatorze quinze
    seize vingt trente quarante cinquante soixante cent mille million demi moitie tiers quart double triple
    premier second"""
UNITS = """g mg mcg ug ng kg l dl cl ml mol mmol ui mui gy cgy m cm mm h j min mn gramme milligramme litre
    minute heure jour semaine mois an annee"""
COMPARISONS = "plus moins avant apres sous sur min max minimum maximum inferieur superieur egal et ou si"
NEGATIONS = "ne non ni pas sans jamais aucun nul rien sauf hors contre"
#: The words, without accents, that a minor correction may not add, remove or replace.
PROTECTED_WORDS = set(f"{NUMBER_WORDS} {UNITS} {COMPARISONS} {NEGATIONS}".split())
#: The beginnings that turn a word into its opposite, or into another frequency.
OPPOSITE_PREFIXES = ("a", "an", "bi", "de", "des", "dis", "il", "im", "in", "ir", "me")
CONTRASTED_PATTERN = re.compile(
    r"hyper|hypo|micro|macro|inter|intra|extra|infra|supra|\b(?:pre|per|post|sub|sus)(?=-?op|-?cla)"
)


def get_minor_refusal(passages: Iterable[ChangedPassage]) -> str:
    """Return why these changes are more than typing errors, as a French sentence, or "" if they are not."""
    for passage in passages:
        before = "".join(segment.text for segment in passage.before)
        after = "".join(segment.text for segment in passage.after)
        if refusal := get_text_refusal(before, after):
            return refusal
    return ""


def get_text_refusal(before: str, after: str) -> str:
    """Return why a text differs from another by more than typing errors, or "" if it does not."""
    old = _split(before)
    new = _split(after)
    if changes := _get_differences(_get_protected(old), _get_protected(new)):
        return (
            f"{_describe(*changes[0])} touche à un nombre, une unité, un signe, un sigle, une comparaison ou "
            "une négation : ce n’est jamais une simple coquille."
        )
    old_words = [token for token in old if token[0].isalnum()]
    new_words = [token for token in new if token[0].isalnum()]
    for removed, added in _get_differences(old_words, new_words):
        is_word_for_word = len(removed) == len(added)
        pairs = zip(removed, added, strict=True) if is_word_for_word else [("".join(removed), "".join(added))]
        if not all(_is_misspelling(_fold(first), _fold(second)) for first, second in pairs):
            return f"{_describe(removed, added)} peut changer le sens : ce n’est pas une simple coquille."
    return ""


def _split(text: str) -> list[str]:
    """Return the numbers, words and signs of a text. A hyphen between two words is not a sign."""
    text = re.sub(r"(?<=[^\W\d])-(?=[^\W\d])", " ", text.replace("’", "'"))
    text = re.sub(r"\b([Nn])'", r"\1e ", text)
    text = re.sub(r"\b([CDJLMSTcdjlmst])'", lambda match: f"{match[1].lower()}e ", text)
    return [" ".join(token.split()) for token in TOKEN_PATTERN.findall(text)]


def _strip_accents(text: str) -> str:
    return "".join(
        letter for letter in unicodedata.normalize("NFD", text) if not unicodedata.combining(letter)
    )


def _fold(word: str) -> str:
    return _strip_accents(word).lower()


def _get_protected(tokens: list[str]) -> list[str]:
    """Return the tokens that carry a quantity or a condition, without their gender and number."""
    protected = []
    for previous, token in zip(["", *tokens], tokens, strict=False):
        word = _fold(token)
        stems = (word, word.removesuffix("s"), word.removesuffix("s").removesuffix("e"))
        stem = min((stem for stem in stems if stem in PROTECTED_WORDS), key=len, default="")
        is_unit = len(token) <= 4 and (previous == "/" or previous[:1].isdigit()) and word not in SMALL_WORDS
        starts_sentence = previous in ("", ".") and word in SMALL_WORDS
        if token in PUNCTUATION or starts_sentence:
            continue
        is_symbol = not re.fullmatch("[a-zœæ]+", word)
        if is_symbol or is_unit or token.isupper():
            protected.append(_strip_accents(token))  # The case matters: « G/L » is not « g/L ».
        elif word not in SMALL_WORDS and (stem or word.endswith(("ieme", "iemes"))):
            protected.append(stem or word)
    return protected


def _get_differences(old: list[str], new: list[str]) -> list[tuple[list[str], list[str]]]:
    matcher = SequenceMatcher(None, old, new, autojunk=False)
    return [
        (old[old_start:old_end], new[new_start:new_end])
        for operation, old_start, old_end, new_start, new_end in matcher.get_opcodes()
        if operation != "equal"
    ]


def _is_misspelling(first: str, second: str) -> bool:
    if first in SMALL_WORDS and second in SMALL_WORDS:
        return True
    shorter, longer = sorted((first, second), key=len)
    if any(longer == prefix + shorter for prefix in OPPOSITE_PREFIXES):
        return False
    if CONTRASTED_PATTERN.findall(first) != CONTRASTED_PATTERN.findall(second):
        return False
    differences = _get_differences(list(first), list(second))
    return sum(max(len(removed), len(added)) for removed, added in differences) <= MAX_CHANGED_LETTERS


def _describe(removed: list[str], added: list[str]) -> str:
    old = f"« {' '.join(removed[:8])} »"
    new = f"« {' '.join(added[:8])} »"
    if removed and added:
        return f"Remplacer {old} par {new}"
    return f"Retirer {old}" if removed else f"Ajouter {new}"
