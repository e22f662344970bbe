"""Days, numbers and answers as files write them. Each function raises ValueError for anything else."""

import re
from datetime import date, timedelta

from association.records.names import folded
from observatory.deposits.rules.identifiers import FIRST_YEAR

MOST = 500
HOUR = r"(?:[ T]\d{1,2}[:h]\d\d(?::\d\d)?)?"
FRENCH_DAY = re.compile(rf"(\d\d?)[/.-](\d\d?)[/.-](\d{{4}}|\d\d){HOUR}", re.ASCII)
ISO_DAY = re.compile(rf"(\d{{4}})-(\d\d)-(\d\d){HOUR}", re.ASCII)
SERIAL = re.compile(r"([345]\d{4})(?:[.,]\d+)?", re.ASCII)
NUMBER = re.compile(r"\d{1,7}(?:[.,]\d{1,20})?", re.ASCII)
#: The day 0 of spreadsheets.
EPOCH = date(1899, 12, 30)
YES = {"oui", "o", "1", "x", "vrai", "true", "tenue", "realisee", "atteint", "cloturee", "terminee"}
NO = {"non", "n", "0", "faux", "false", "annulee", "reportee", "prevue", "non tenue", "non atteint"}


def day_of(text, today):
    """A day from 2006 to a year after today: « 16/03/2020 », « 2020-03-16 17:30 », « 43906 »."""
    if found := FRENCH_DAY.fullmatch(text):
        day = date(int(found[3]) + (2000 if len(found[3]) == 2 else 0), int(found[2]), int(found[1]))
    elif found := ISO_DAY.fullmatch(text):
        day = date(*map(int, found.groups()))
    elif found := SERIAL.fullmatch(text):
        day = EPOCH + timedelta(days=int(found[1]))
    else:
        raise ValueError
    if day.year < FIRST_YEAR or day > today + timedelta(days=366):
        raise ValueError
    return day


def number_of(text, most=MOST, whole=True):
    """From 0 to `most`: « 2 120 », « 12,0 »; None for an empty cell. whole: no fraction is allowed."""
    if not text:
        return None
    bare = "".join(text.split())
    if not NUMBER.fullmatch(bare):
        raise ValueError
    number = float(bare.replace(",", "."))
    if number > most or (whole and not number.is_integer()):
        raise ValueError
    return int(number) if number.is_integer() else round(number, 1)


def answer_of(text):
    """1 for yes, 0 for no, None for an empty cell."""
    if not text:
        return None
    word = folded(text)
    if word not in YES and word not in NO:
        raise ValueError
    return int(word in YES)
