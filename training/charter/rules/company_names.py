"""Recognising health companies in free text: the public description of a course, or the name of a payer.

A company is known if it is an industry funder, follows the word "Laboratoires", or is in
reference/companies.csv. The `bdpm` rows of that file are holders of marketing authorisations in the Base de
données publique des médicaments (CIS_bdpm.txt, January 2026): those of cancer drugs, and the largest others.
Its `manual` rows (devices, tests, nutrition, a few drug companies) and all other names are model-labelled,
from no register. Do not add a name that is also a common word. Names of drugs are not known.
"""

import csv
import re
from collections.abc import Collection, Mapping
from functools import cache, lru_cache
from pathlib import Path

from association.records.names import normalize_with_homoglyphs

#: The words that people leave out of a company's name: « Laboratoires Fictiva SAS » is called Fictiva.
GENERIC_WORDS = frozenset(
    {"laboratoire", "laboratoires", "labo", "groupe", "pharma", "sante", "france", "sa", "sas", "sarl"}
)
#: How a company that is neither in the shipped list nor among the funders can still be recognised.
UNKNOWN_COMPANY_PATTERN = re.compile(r"\b(?i:laboratoires)\s+([A-ZÉ][\w-]+)")
#: A person or a place that has a company's name: « Dr Anne Roche », « La Roche sur Yon », « rue Servier ».
NAMESAKE_PATTERN = re.compile(
    r"\b(?:(?:[DP]re?|M|Mme|(?i:docteure?|professeure?|madame|monsieur|rue|avenue|boulevard|allée))\.?"
    r"(?: [A-ZÉ][\w-]*){1,2}|(?<!-)[Ll][Aa] (?i:roche))\b"
)
#: A URL or an e-mail address. Only its host name says whose it is.
ADDRESS_PATTERN = re.compile(r"(?:https?://|[\w.+-]{0,64}@)([\w.-]+)\S*")


@cache
def get_main_companies() -> dict[str, str]:
    """Return the shipped list of health companies, as {normalised name or other name: usual name}."""
    text = (Path(__file__).parent.parent / "reference" / "companies.csv").read_text(encoding="utf-8")
    return {
        normalize_with_homoglyphs(name): row["name"]
        for row in csv.DictReader(text.splitlines(), delimiter=";")
        for name in (row["name"], *filter(None, row["other_names"].split("|")))
    }


@lru_cache(maxsize=2000)
def get_usual_name(name: str) -> str:
    """Return the shipped name of a company (« MSD » for « Merck Sharp & Dohme SAS »), or else its own."""
    companies = get_main_companies()
    words = get_short_name(name).split()
    starts = (" ".join(words[:count]) for count in range(len(words), 0, -1))
    return next(
        (companies[key] for key in (normalize_with_homoglyphs(name), *starts) if key in companies), name
    )


@lru_cache(maxsize=2000)
def get_short_name(name: str) -> str:
    """Return the distinctive words of a company's name, in lower case and without accents."""
    words = normalize_with_homoglyphs(name).split()
    return " ".join([word for word in words if word not in GENERIC_WORDS] or words)


def find_companies(text: str, companies: Collection[str]) -> list[str]:
    """Return the sorted usual names of the companies that a text mentions: shipped, in `companies`, or not.

    A name of one word counts only with a capital and outside a hyphenated name, so that neither « une roche »
    nor « La Roche-sur-Yon » mentions Roche. The result may still hold a namesake: a person must judge it.
    """
    text = ADDRESS_PATTERN.sub(lambda match: f" {re.sub('[.-]', ' ', match[1]).title()} ; ", text)
    text = NAMESAKE_PATTERN.sub(";", " ".join(text.split()))
    phrase = f" {normalize_with_homoglyphs(text)} "
    proper_nouns = {
        normalize_with_homoglyphs(word) for word in re.findall(r"[\w-]+", text) if not word.islower()
    }
    names = get_main_companies() | {
        name: get_usual_name(company)
        for company in companies
        for name in (normalize_with_homoglyphs(company), get_short_name(company))
    }
    found = {name for name in names if (f" {name} " in phrase if " " in name else name in proper_nouns)}
    known = {names[name] for name in found}
    known_words = set(" ".join(found).split())
    unknown = {
        name
        for name in UNKNOWN_COMPANY_PATTERN.findall(text)
        if known_words.isdisjoint(normalize_with_homoglyphs(name).split())
    }
    return sorted(known | unknown)


def identify_employer(name: str, siret: str, companies: Mapping[str, str | None]) -> str:
    """Return the usual name of the company that an employer is, or an empty string.

    The whole name must match, because « Clinique de la Roche » is an ordinary employer.

    Args:
        companies: {name: SIREN number}.
    """
    short_name = get_short_name(name)
    for company, siren in companies.items():
        if siret[:9] == siren or short_name == get_short_name(company):
            return get_usual_name(company)
    shipped = get_main_companies()
    return shipped.get(short_name) or shipped.get(normalize_with_homoglyphs(name), "")
