"""Comparison of the names shown in a video conference with those of the registered people."""

import re
from collections.abc import Mapping
from difflib import get_close_matches

from association.people.rules.names import TITLE_PATTERN, HasName
from association.records.names import normalize_for_search

#: Brackets, bars and spaced dashes separate a name from a remark or from the original name.
SEPARATOR_PATTERN = re.compile(r"[()\[\]|/]| [-–] ")
#: Shorter words are initials or particles, such as « le » and « de ».
MIN_WORD_LENGTH = 3
#: This tolerates one wrong letter in five.
MIN_SIMILARITY = 0.8


def get_name_words(name: str) -> frozenset[str]:
    """Return the words of a name, in any order and without titles such as « Dr »."""
    return frozenset(
        word for word in normalize_for_search(name).split() if not TITLE_PATTERN.match(f"{word} ")
    )


def get_name_variants(displayed_name: str) -> list[frozenset[str]]:
    """Return the words of each name that a displayed name may hold, starting with the whole.

    « Anne Martin (Externe) », « iPhone (Anne Martin) » and « Anne Martin - CHU » all hold « Anne Martin ».
    """
    without_brackets = re.sub(r"\([^()]*\)", " ", displayed_name)
    texts = [displayed_name, without_brackets, *SEPARATOR_PATTERN.split(displayed_name)]
    return [words for words in map(get_name_words, texts) if words]


def find_similar_people[Key](displayed_name: str, people: Mapping[Key, HasName]) -> list[Key]:
    """Return the keys of the people who best resemble a name such as « A. Martin » or « iPhone de Zoé ».

    A last name counts for more than a first name. Either may be misspelt or joined to another word.
    """
    displayed_words = get_name_words(displayed_name)

    def is_displayed(name: str) -> bool:
        words = get_name_words(name)
        long_words = [word for word in words if len(word) >= MIN_WORD_LENGTH]
        return any(
            get_close_matches(word, displayed_words, 1, MIN_SIMILARITY)
            or (len(word) > MIN_WORD_LENGTH and any(word in other for other in displayed_words))
            for word in long_words or words
        )

    scores = dict.fromkeys(people, 0)
    for key, person in people.items():
        if is_displayed(person.last_name):
            scores[key] += 2
        if is_displayed(person.first_name):
            scores[key] += 1
    best_score = max(scores.values(), default=0)
    return [key for key, score in scores.items() if score == best_score > 0]
