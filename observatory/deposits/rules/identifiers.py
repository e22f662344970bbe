"""Signs that a text is about a person. They explain a refusal; what is accepted is decided by allow-lists."""

import re

#: No board was recorded in a shared file before: an earlier date is a birth.
FIRST_YEAR = 2006
NIR = re.compile(r"(?<!\d)[1-478](?:[ .-]?\d){4}[ .-]?(?:2[AB]|\d\d)(?:[ .-]?\d){8}(?!\d)", re.IGNORECASE)
OLD_DATE = re.compile(
    r"\b\d{1,2}[/.-]\d{1,2}[/.-](?:19\d\d|200[0-5]|[4-9]\d)\b|\b(?:19\d\d|200[0-5])-\d\d-\d\d\b"
)
EMAIL = re.compile(r"[\w.+-]@[\w-]{1,63}\.\w")
PHONE = re.compile(r"(?<!\d)(?:0|\+33 ?)[1-9](?:[ .-]?\d\d){4}(?!\d)")
#: A code of a tumour in the international classification of diseases.
ICD = re.compile(r"\b[CD]\d\d(?:\.?\d)?\b")
CIVILITY = re.compile(
    r"\b(?:M\.|(?:Mr|M[Mm][Ee]|Mlle|[Mm]onsieur|[Mm]adame|[Mm]ademoiselle)\.?)\s{1,3}[A-ZÀ-Ý]"
)
SOMEBODY = r"(?:patiente?|homme|femme|dame|monsieur|enfant|fille|gar[cç]on|malade|[fhm])"
AGE_AND_SEX = re.compile(
    rf"\b{SOMEBODY}\b(?!['’])[^.\n]{{0,15}}?\b\d{{1,3}} ?ans\b|\b\d{{1,3}} ?ans\W{{1,3}}{SOMEBODY}\b(?!['’])"
    r"|\b(?-i:[FHM])\W{1,3}\d\d$",
    re.IGNORECASE,
)
BORN = re.compile(r"\bn[ée]e? (?:le|en) \d", re.IGNORECASE)


def holds_nir(text):
    """Whether a text has a number of social security with its key: 97 − n mod 97, 2A being 19 and 2B 18."""
    for found in NIR.findall(text):
        digits = re.sub(r"[ .-]", "", found.upper()).replace("2A", "19").replace("2B", "18")
        if 97 - int(digits[:13]) % 97 == int(digits[13:]):
            return True
    return False


def hint_of_a_patient(text):
    """What in a sentence seems to designate a patient, in French; empty where nothing does."""
    hints = {
        "un numéro de sécurité sociale": holds_nir(text),
        "une date de naissance": OLD_DATE.search(text) or BORN.search(text),
        "le nom d’une personne": CIVILITY.search(text),
        "l’âge d’une personne": AGE_AND_SEX.search(text),
    }
    return next((hint for hint, found in hints.items() if found), "")


def identifier_in(text):
    """The same for a cell, where contacts and diagnoses have no place either."""
    others = {"une adresse e-mail": EMAIL, "un numéro de téléphone": PHONE, "un code de diagnostic": ICD}
    return hint_of_a_patient(text) or next((hint for hint, sign in others.items() if sign.search(text)), "")
