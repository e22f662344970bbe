"""Finds bank accounts in texts that are printed on quotes and calls: they would be taken for the
network's.
"""

import re
from functools import cache
from string import ascii_uppercase

from django.core.exceptions import ValidationError
from stdnum import iban, numdb

from cms.cleaners import LOOK_ALIKES, normalized

IBAN_BEGINS = re.compile(r"[A-Z]{2}\d{2}")
#: A French IBAN of figures, without its « FR ».
WITHOUT_COUNTRY = re.compile(r"(?<!\d)76(?:[ .-]?\d){23}")
#: How a foreign account begins, and how many characters further its figures are looked for.
COUNTRY_AND_KEY, FURTHEST = re.compile(r"\b[A-Z]{2} ?\d{2}"), 200
WORD, READ_AS_FIGURES = re.compile(r"\w+"), str.maketrans("OIL", "011")
#: A French account as a RIB writes it: bank, branch, account, key.
RIB = re.compile(r"(?<!\d)(\d{5})\D{0,20}(\d{5})\D{0,20}(\d[\dA-Z]{9}\d)\D{0,20}(\d{2})(?!\d)")
#: What the letters of an account count for in its key.
RIB_LETTERS = str.maketrans(ascii_uppercase, "12345678912345678923456789")
#: A letter or a figure of another script beside a figure: some are printed like ours.
FOREIGN_BESIDE_FIGURE = re.compile(r"\d[^\x00-\x7f\W]|[^\x00-\x7f\W]\d")
#: A word that announces an account, and how one begins. Iban is a first name too.
ANNOUNCED = re.compile(r"\b(?:IBAN|RIB)\b\W{0,5}(?:[A-Z]{2} ?)?(?:\d[ .-]?){10}")
FEWEST_FIGURES = 12


def holds_iban(text):
    """Whether a text holds an IBAN, whatever stands between its characters, or a RIB.

    A long number with characters of another script among its figures is taken for one, and so is one just
    after the word « IBAN » or « RIB », whatever its key.
    """
    plain = normalized("NFKD", text).upper().translate(LOOK_ALIKES)
    if FOREIGN_BESIDE_FIGURE.search(plain) and sum(map(str.isdigit, plain)) >= FEWEST_FIGURES:
        return True
    if ANNOUNCED.search(plain):
        return True
    return any(map(_holds_account, {plain, WORD.sub(_as_figures, plain)}))


def _as_figures(found):
    """A word with 0 and 1 for its O, I and L, unless it has other letters and no figure (« Bellissen »)."""
    word = found[0]
    read = word.translate(READ_AS_FIGURES)
    return read if read.isdigit() or not word.isalpha() else word


def _holds_account(plain):
    if any(int("".join(parts).translate(RIB_LETTERS)) % 97 == 0 for parts in RIB.findall(plain)):
        return True
    if any(iban.is_valid(f"FR{found}") for found in WITHOUT_COUNTRY.findall(plain)):
        return True
    figures = re.sub(r"\D", "", plain)  # words may stand between them
    french = (figures[found.start() : found.start() + 25] for found in re.finditer("(?=76)", figures))
    if "FR" in plain and any(len(one) == 25 and iban.is_valid(f"FR{one}") for one in french):
        return True
    for found in COUNTRY_AND_KEY.finditer(plain):
        after = re.sub(r"\D", "", plain[found.end() : found.end() + FURTHEST])
        if _begins_with_iban(found[0].replace(" ", "") + after):
            return True
    compact = re.sub("[^A-Z0-9]", "", plain)
    return any(_begins_with_iban(compact[found.start() :]) for found in IBAN_BEGINS.finditer(compact))


def _begins_with_iban(text):
    """Half of it must be figures: once in 97, the key is right for the words of a postal address too."""
    length = _length_in(text[:2])
    if not length or len(text) < length or 2 * sum(map(str.isdigit, text[:length])) < length:
        return False
    return iban.is_valid(text[:length], check_country=False)


@cache
def _length_in(country):
    """How many characters an IBAN has in a country; None where there are none."""
    parts = numdb.get("iban").info(country)[0][1].get("bban")
    return parts and 4 + sum(map(int, re.findall(r"\d+", parts)))


def unless_iban(text, instead=""):
    """The text, or `instead` where it holds a bank account: for what a paper prints unchecked."""
    return instead if holds_iban(text) else text


def refuse_iban(text):
    """Raise ValidationError for a text that holds the number of a bank account."""
    if holds_iban(text):
        raise ValidationError("N’écrivez pas d’IBAN ici\u00a0: il serait pris pour celui du réseau.")
