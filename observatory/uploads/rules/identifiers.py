"""Detection of personal identifiers in text.

In uploaded files, allow-lists decide what is accepted: these patterns mainly explain a rejection.
"""

import re

#: No board used a shared cancer record before this year, so an earlier date is taken for a birth date.
FIRST_YEAR = 2006
SOCIAL_SECURITY_NUMBER_PATTERN = re.compile(
    r"(?<!\d)[1-478](?:[ .-]?\d){4}[ .-]?(?:2[AB]|\d\d)(?:[ .-]?\d){8}(?!\d)", re.IGNORECASE
)
OLD_DATE_PATTERN = re.compile(
    r"\b\d{1,2}[/.-]\d{1,2}[/.-](?:19\d\d|200[0-5]|[4-9]\d)\b|\b(?:19\d\d|200[0-5])-\d\d-\d\d\b"
)
EMAIL_PATTERN = re.compile(r"[\w.+-]@[\w-]{1,63}\.\w")
PHONE_PATTERN = re.compile(r"(?<!\d)(?:0|\+33 ?)[1-9](?:[ .-]?\d\d){4}(?!\d)")
#: A tumour code of the International Classification of Diseases.
ICD_CODE_PATTERN = re.compile(r"\b[CD]\d\d(?:\.?\d)?\b")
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


def contains_nir(text: str) -> bool:
    """Return whether a text contains a French social security number (NIR) with a valid checksum.

    The checksum is 97 − (n mod 97), where the Corsican codes 2A and 2B count as 19 and 18.
    """
    for candidate in SOCIAL_SECURITY_NUMBER_PATTERN.findall(text):
        digits = re.sub(r"[ .-]", "", candidate.upper()).replace("2A", "19").replace("2B", "18")
        if 97 - int(digits[:13]) % 97 == int(digits[13:]):
            return True
    return False


def find_patient_identifier(text: str) -> str:
    """Return the French name of the kind of patient identifier that a text seems to contain, or ""."""
    hints = {
        "un numéro de sécurité sociale": contains_nir(text),
        "une date de naissance": OLD_DATE_PATTERN.search(text) or BIRTH_MENTION_PATTERN.search(text),
        "le nom d’une personne": CIVILITY_PATTERN.search(text),
        "l’âge d’une personne": AGE_AND_SEX_PATTERN.search(text),
    }
    return next((hint for hint, match in hints.items() if match), "")


def find_cell_identifier(text: str) -> str:
    """Do as `find_patient_identifier`, and also detect e-mail addresses, phone numbers and ICD codes."""
    patterns = {
        "une adresse e-mail": EMAIL_PATTERN,
        "un numéro de téléphone": PHONE_PATTERN,
        "un code de diagnostic": ICD_CODE_PATTERN,
    }
    return find_patient_identifier(text) or next(
        (hint for hint, pattern in patterns.items() if pattern.search(text)), ""
    )
