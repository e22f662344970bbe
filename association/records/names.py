"""Normalisation of names for search, and their URL slugs."""

import re

from django.utils.text import slugify

from cms.core.cleaners import HOMOGLYPHS, fold_text

WORD_PATTERN = re.compile(r"[^\W_]+")
PLACEHOLDER_PATTERN = re.compile(
    r"(?:poste |siege |direction |presidence )?(?:vacante?"
    r"|non (?:pourvu|designe|nomme|renseigne|communique|connu)e?"
    r"|a (?:nommer|designer|pourvoir|definir|preciser|completer|confirmer|recruter|venir))(?: .*)?"
    r"|(?:\w+ )?en (?:cours|attente)(?: .*)?|pas de? (?:direct|president|representant|suppleant|assistant).*"
    r"|(?:direction )?(?:par |en )?interim|aucune?|neant|inconnue?|sans objet|n ?c|n a|x+"
)


def normalize_for_search(text: str) -> str:
    """Return a text in lower case, without accents or punctuation, with single spaces between words."""
    return " ".join(WORD_PATTERN.findall(fold_text(text)))


def normalize_with_homoglyphs(text: str) -> str:
    """Normalise a text for search, after replacing Cyrillic and Greek homoglyphs with their Latin letters."""
    return normalize_for_search(text.upper().translate(HOMOGLYPHS))


def is_same_spelling(first: str, second: str) -> bool:
    """Return whether two names differ at most by case or by look-alike letters. Accents count."""
    return first.upper().translate(HOMOGLYPHS) == second.upper().translate(HOMOGLYPHS)


def is_placeholder_name(text: str) -> bool:
    """Return whether a cell names nobody, as « poste vacant », « à nommer » or « - » do."""
    words = normalize_for_search(text)
    return not any(map(str.isalpha, text)) or bool(PLACEHOLDER_PATTERN.fullmatch(words))


def slug_for(name: str, identifier: str | None = None) -> str:
    """Return the URL slug of a name. The identifier of an organisation, if it has one, makes it unique."""
    slug = slugify(normalize_for_search(name))[:180] or "organisation"
    return f"{slug}-{identifier.lower()}" if identifier else slug
