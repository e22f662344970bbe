"""Recognising health companies in free text: the public description of a course, or the name of a payer."""

import re
from collections.abc import Collection, Mapping

from association.records.names import normalize_with_homoglyphs

#: The words that people leave out of a company's name: « Laboratoires Fictiva SAS » is called Fictiva.
GENERIC_WORDS = frozenset(
    {"laboratoire", "laboratoires", "labo", "groupe", "pharma", "sante", "france", "sa", "sas", "sarl"}
)
#: The phrases that introduce a company which nobody has recorded as a funder.
UNKNOWN_COMPANY_PATTERN = re.compile(
    r"\b(?i:laboratoires|(?:offert|sponsoris[ée]|parrain[ée])e?s? par(?: les? laboratoires?)?)\s+"
    r"(?!Laboratoires?\b)([A-ZÉ][\w-]+)"
)


def get_short_name(name: str) -> str:
    """Return the distinctive words of a company's name, in lower case and without accents."""
    words = normalize_with_homoglyphs(name).split()
    return " ".join([word for word in words if word not in GENERIC_WORDS] or words)


def find_companies(text: str, companies: Collection[str]) -> list[str]:
    """Return the sorted names of the companies that a text mentions, whether in `companies` or not.

    A name of one word counts only with a capital and outside a hyphenated name, so that neither « une roche »
    nor « La Roche-sur-Yon » mentions Roche.
    """
    phrase = f" {normalize_with_homoglyphs(text)} "
    proper_nouns = {
        normalize_with_homoglyphs(word) for word in re.findall(r"[\w-]+", text) if word[0].isupper()
    }
    known = {
        company
        for company in companies
        for name in (normalize_with_homoglyphs(company), get_short_name(company))
        if (f" {name} " in phrase if " " in name else name in proper_nouns)
    }
    known_words = {word for company in known for word in normalize_with_homoglyphs(company).split()}
    unknown = {
        name
        for name in UNKNOWN_COMPANY_PATTERN.findall(text)
        if known_words.isdisjoint(normalize_with_homoglyphs(name).split())
    }
    return sorted(known | unknown)


def identify_employer(name: str, siret: str, companies: Mapping[str, str | None]) -> str:
    """Return the name of the company that an employer is, or an empty string.

    The whole name must match, because « Clinique de la Roche » is an ordinary employer.

    Args:
        companies: {name: SIREN number}.
    """
    short_name = get_short_name(name)
    for company, siren in companies.items():
        if siret[:9] == siren or short_name == get_short_name(company):
            return company
    return ""
