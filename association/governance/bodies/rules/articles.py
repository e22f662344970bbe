"""How a sentence cites the article that a rule comes from."""

import re

#: An article typed as its number alone: « 23 », « 12-1 », « 9 bis », « IV », « 12 et 13 ».
NUMBER_PATTERN = re.compile(r"\d|[IVX]+\b")
SEVERAL_NUMBERS_PATTERN = re.compile(r"\d\s*(,|et|à)\s*\d")
NAMED_TEXT_PATTERN = re.compile(r"statuts|règlement|convention|\bRI\b", re.IGNORECASE)


def format_article(article: str) -> str:
    """Return « article 23 des statuts » for « 23 ». What does not start with a number is cited as typed."""
    if not NUMBER_PATTERN.match(article):
        return article
    noun = "articles" if SEVERAL_NUMBERS_PATTERN.search(article) else "article"
    source = "" if NAMED_TEXT_PATTERN.search(article) else " des statuts"
    return f"{noun} {article}{source}"
