"""The rule that tells a typing error from a change of meaning. In doubt, a change is not minor.

Only these are minor: a word that does not exist mended to a near one, accents, case, spacing, punctuation
away from numbers, agreement, and a doubled word.
"""

import re
import unicodedata
from collections.abc import Iterable
from difflib import SequenceMatcher
from itertools import groupby

from cms.core.words import get_edit_distance, normalize_word
from cms.site.search.french_words import is_french_word
from cms.site.search.stemming import get_sound
from knowledge.changes.passages import TOKEN_PATTERN, ChangedPassage

#: A shorter word that is not in the lexicon is an abbreviation, such as « im » or « sc ».
MIN_MISTYPED_LENGTH = 4
#: A shorter word becomes another one with an ending: « dos » and « dose », « foi » and « foie ».
MIN_STEM_LENGTH = 4
#: The endings that agreement exchanges, without accents.
AGREEMENT_ENDINGS = (
    ("", "e", "s", "es"),
    ("e", "ee", "es", "ees", "er", "ent"),
    ("u", "ux"),
    ("al", "ale", "ales", "aux"),
    ("el", "els", "elle", "elles"),
    ("en", "ens", "enne", "ennes"),
    ("if", "ifs", "ive", "ives"),
    ("eux", "euse", "euses"),
)
#: The short words that agreement exchanges.
AGREEING_WORDS = (
    {"le", "la", "les"},
    {"un", "une"},
    {"de", "du", "des"},
    {"au", "aux"},
    {"ce", "cet", "cette", "ces"},
    {"son", "sa", "ses"},
    {"est", "sont"},
)
PUNCTUATION = set(".,;:!?…'\"«»“”()[]")
#: The words that are never a unit, but that give its meaning to the number after them.
SMALL_WORDS = {"a", "au", "aux", "d", "de", "des", "du", "en", "l", "la", "le", "les", "que", "qui", "se"}
NUMBER_WORDS = """zero un deux trois quatre cinq six sept huit neuf dix onze douze treize quatorze quinze
    seize vingt trente quarante cinquante soixante cent mille million demi moitie tiers quart double triple
    premier second"""
UNITS = """g mg mcg ug ng kg l dl cl ml mol mmol ui mui gy cgy m cm mm h j min mn gramme milligramme litre
    minute heure jour semaine mois an annee"""
COMPARISONS = "plus moins avant apres sous sur min max minimum maximum inferieur superieur egal et ou si"
NEGATIONS = "ne non ni pas sans jamais aucun nul rien sauf hors contre"
#: The words, without accents, that a minor correction may not add, remove or replace.
PROTECTED_WORDS = set(f"{NUMBER_WORDS} {UNITS} {COMPARISONS} {NEGATIONS}".split())
#: « IIIa », « iv », « pT » or « mGy ».
CODE_PATTERN = re.compile(r"(?i:[ivx]{2,}[a-c]?)|.+[A-Z].*")
#: The parts that tell apart two medical words, of which the lexicon may have only one.
CONTRASTED_PATTERN = re.compile(
    r"hyper|hypo|micro|macro|inter|intra|extra|infra|supra|ostom|ureter|^(?:pre|per|post|sub|sus)(?=op|cla)"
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
        if not all(_is_misspelling(normalize_word(first), normalize_word(second)) for first, second in pairs):
            return f"{_describe(removed, added)} peut changer le sens : ce n’est pas une simple coquille."
    return ""


def _split(text: str) -> list[str]:
    """Return the numbers, words and signs of a text. A hyphen between two words is not a sign.

    A word that is typed twice is returned once.
    """
    text = re.sub(r"(?<=[^\W\d])-(?=[^\W\d])", " ", text.replace("’", "'"))
    text = re.sub(r"\b([Nn]|[Qq]u)'", r"\1e ", text)
    text = re.sub(r"\b([CDJLMSTcdjlmst])'", lambda match: f"{match[1].lower()}e ", text)
    tokens: list[str] = []
    for token, repeats in groupby(" ".join(token.split()) for token in TOKEN_PATTERN.findall(text)):
        tokens += [token] if token.isalpha() else repeats
    return tokens


def _strip_accents(text: str) -> str:
    return "".join(
        letter for letter in unicodedata.normalize("NFD", text) if not unicodedata.combining(letter)
    )


def _get_protected(tokens: list[str]) -> list[str]:
    """Return the tokens that carry a quantity or a condition, without their gender and number."""
    protected = []
    for previous, token, following in zip(["", *tokens], tokens, [*tokens[1:], ""], strict=False):
        word = normalize_word(token)
        is_before_number = following[:1].isdigit()
        is_beside_number = is_before_number or previous[-1:].isdigit()
        if (token in PUNCTUATION and is_beside_number) or (word in SMALL_WORDS and is_before_number):
            protected.append(token.lower())
            continue
        stems = (word, word.removesuffix("s"), word.removesuffix("s").removesuffix("e"))
        stem = min((stem for stem in stems if stem in PROTECTED_WORDS), key=len, default="")
        is_unit = len(token) <= 4 and (previous == "/" or previous[:1].isdigit()) and word not in SMALL_WORDS
        starts_sentence = previous in ("", ".") and word in SMALL_WORDS
        if token in PUNCTUATION or starts_sentence:
            continue
        is_symbol = not re.fullmatch("[a-zœæ]+", _strip_accents(token).lower())
        if is_symbol or is_unit or token.isupper() or CODE_PATTERN.fullmatch(token):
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


def _is_misspelling(wrong: str, right: str) -> bool:
    """Return whether a normalized word is only a faulty spelling of another."""
    if wrong == right or _is_agreement(wrong, right):
        return True
    if min(len(wrong), len(right)) < MIN_MISTYPED_LENGTH or is_french_word(wrong):
        return False
    if CONTRASTED_PATTERN.findall(wrong) != CONTRASTED_PATTERN.findall(right) or wrong == f"a{right}":
        return False
    distance = get_edit_distance(wrong, right, 2)
    if is_french_word(right):
        return distance == 1 or (distance == 2 and get_sound(wrong) == get_sound(right))
    # The lexicon lacks most drugs, so both words may be real: only a swapped or a doubled letter is a slip.
    is_swap = distance == 1 and sorted(wrong) == sorted(right)
    return is_swap or _drop_doubled_letters(wrong) == _drop_doubled_letters(right)


def _is_agreement(first: str, second: str) -> bool:
    if any({first, second} <= words for words in AGREEING_WORDS):
        return True
    return min(len(first), len(second)) >= MIN_STEM_LENGTH and any(
        _get_stems(first, endings) & _get_stems(second, endings) for endings in AGREEMENT_ENDINGS
    )


def _get_stems(word: str, endings: Iterable[str]) -> set[str]:
    return {word.removesuffix(ending) for ending in endings if word.endswith(ending)}


def _drop_doubled_letters(word: str) -> str:
    return "".join(letter for letter, _ in groupby(word))


def _describe(removed: list[str], added: list[str]) -> str:
    old = f"« {' '.join(removed[:8])} »"
    new = f"« {' '.join(added[:8])} »"
    if removed and added:
        return f"Remplacer {old} par {new}"
    return f"Retirer {old}" if removed else f"Ajouter {new}"
