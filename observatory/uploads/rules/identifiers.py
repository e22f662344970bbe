"""Detection of patient identifiers in free text."""

import re

from association.records.social_security import contains_nir

OLD_DATE_PATTERN = re.compile(
    r"\b\d{1,2}[/.-]\d{1,2}[/.-](?:19\d\d|200[0-5]|[4-9]\d)\b|\b(?:19\d\d|200[0-5])-\d\d-\d\d\b"
)
CIVILITY_PATTERN = re.compile(
    r"\b(?:M\.|(?:Mr|M[Mm][Ee]|Mlle|[Mm]onsieur|[Mm]adame|[Mm]ademoiselle)\.?)\s{1,3}[A-ZÀ-Ý]"
)
PERSON_NOUN = r"(?:patiente?|homme|femme|dame|monsieur|enfant|fille|gar[cç]on|malade|[fhm])"
AGE_AND_SEX_PATTERN = re.compile(
    rf"\b{PERSON_NOUN}\b(?!['’])[^.\n]{{0,15}}?\b\d{{1,3}} "
    rf"?ans\b|\b\d{{1,3}} ?ans\W{{1,3}}{PERSON_NOUN}\b(?!['’])"
    r"|\b(?-i:[FHM])\W{1,3}\d\d$",
    re.IGNORECASE,
)
BIRTH_MENTION_PATTERN = re.compile(r"\bn[ée]e? (?:le|en) \d", re.IGNORECASE)


def find_patient_identifier(text: str) -> str:
    """Return the French name of the kind of patient identifier that a text seems to contain, or ""."""
    if contains_nir(text):
        return "un numéro de sécurité sociale"
    if OLD_DATE_PATTERN.search(text) or BIRTH_MENTION_PATTERN.search(text):
        return "une date de naissance"
    if CIVILITY_PATTERN.search(text):
        return "le nom d’une personne"
    if AGE_AND_SEX_PATTERN.search(text):
        return "l’âge d’une personne"
    return ""
