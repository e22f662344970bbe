"""French formatting for screens, e-mails and PDF files: elision, plurals, lists, numbers, dates and times.

Only the first day of a month is an ordinal ("1er"), and the "h" of a time has a non-breaking space on each
side (Lexique des règles typographiques en usage à l’Imprimerie nationale).
"""

import csv
import datetime
import re
from collections.abc import Iterable
from decimal import ROUND_HALF_UP, Decimal
from functools import cache
from pathlib import Path

from django.utils import timezone
from django.utils.formats import date_format

FIRST_OF_MONTH_PATTERN = re.compile(r"\bj(?= F)")


HOUR_FORMAT_PATTERN = re.compile(r"\bH:i\b(?!:)")

#: The placeholder that registers and spreadsheets use for an unknown date.
UNKNOWN_DATE = datetime.date(1900, 1, 1)


def french_date(value: datetime.date | None, form: str = "j F Y") -> str:
    """Format a date, or a datetime in local time, with French typography. None gives "".

    Args:
        form: A format of Django's `date` filter. "j F" gives "1er mars", and "H:i" gives "18 h 30".
    """
    if not value:
        return ""
    if value == UNKNOWN_DATE:
        return "date inconnue"
    if isinstance(value, datetime.datetime):
        if timezone.is_aware(value):
            value = timezone.localtime(value)
        minutes = " i" if value.minute else ""
        form = HOUR_FORMAT_PATTERN.sub("G \\\\h" + minutes, form)
    if value.day == 1:
        form = FIRST_OF_MONTH_PATTERN.sub(r"j\\e\\r", form)
    return date_format(value, form)


def format_start_date(day: datetime.date | None, form: str = "j F Y") -> str:
    """Format a date as "3 mars 2009", or as "2009" for 1 January, which is how a bare year is stored."""
    return french_date(day, "Y" if day and (day.day, day.month) == (1, 1) else form)


def format_since(day: datetime.date) -> str:
    """Return "depuis le 3 mars 2009", "depuis 2009" or "depuis une date inconnue"."""
    if day == UNKNOWN_DATE:
        return "depuis une date inconnue"
    return f"depuis {'' if (day.day, day.month) == (1, 1) else 'le '}{format_start_date(day)}"


def french_time(value: datetime.datetime | None) -> str:
    """Format the local time of a datetime as "18 h" or "18 h 30"."""
    return french_date(value, "H:i")


@cache
def _read_time_zone_names() -> dict[str, str]:
    """Return {IANA name: French name} for the time zones of the French territories."""
    with Path(__file__).with_name("time_zones.csv").open(encoding="utf-8") as file:
        return {row["zone"]: row["name"] for row in csv.DictReader(file, delimiter=";")}


def format_time_zone() -> str:
    """Name the network's time zone: "heure de Paris", "heure de La Réunion"."""
    zone = timezone.get_default_timezone_name()
    return _read_time_zone_names().get(zone, f"heure du fuseau {zone}")


def format_time_zone_note(is_remote: bool) -> str:
    """Return " (heure de Paris)", to follow the hours of what can be attended from afar, or else ""."""
    return f" ({format_time_zone()})" if is_remote else ""


def format_list(items: Iterable[str]) -> str:
    """Join one or more items as "a, b et c"."""
    *first, last = items
    return f"{', '.join(first)} et {last}" if first else last


#: A vowel or a mute "h". "Y" is a vowel only before a consonant: « d’Yves », « de Yann ».
VOWEL_SOUND_PATTERN = re.compile(
    r"(?!haut|hameau|hall|hongr|holland|hors\b|huit|onz)(?:h?[aàâæeéèêëiîïoôœuùû]|hy|y[^aeéèiou])",
    re.IGNORECASE,
)
#: By article, the titles and the first words of organisations' names that need one in a sentence.
NOUNS_BY_ARTICLE = {
    "le": "Dr Pr CH CHU CHR CHRU CHI GCS GHT Cabinet Cancéropôle Centre Collectif Collège Comité Conseil "
    "Établissement Groupe Groupement Hôpital Institut Laboratoire Pôle Registre Réseau Service Syndicat",
    "la": "ARS CPTS URPS Agence Association Clinique Commission Fédération Fondation Ligue Maison Mutualité "
    "Polyclinique Société Union Université",
    "les": "Cliniques Hôpitaux Hospices Laboratoires",
}
ARTICLES = {noun: article for article, nouns in NOUNS_BY_ARTICLE.items() for noun in nouns.split()}
CONTRACTIONS = {("de", "le"): "du", ("de", "les"): "des", ("à", "le"): "au", ("à", "les"): "aux"}


def elide(word: str, name: object) -> str:
    """Join « de », « à », « que », « le » or « la » to a name: « d’Albi », « au Havre », « du Dr Martin ».

    The usual first words of an organisation's name get their article: « de l’Association… », « à la
    Clinique… ». Other names get none. An "h" is mute except in a few words (« de Haute-Garonne »). Acronyms
    are read as words, not letter by letter. A leading « Le » or « Les » always contracts, so do not pass
    a surname alone, or the title of a text: quote a title instead.
    """
    text = str(name)
    first, _, rest = text.partition(" ")
    if first in ARTICLES and word not in NOUNS_BY_ARTICLE:
        return elide(word, elide(ARTICLES[first], text))
    if contraction := CONTRACTIONS.get((word, first.lower())):
        return f"{contraction} {rest}"
    if word in ("de", "que", "le", "la") and VOWEL_SOUND_PATTERN.match(text):
        return f"{word[:-1]}’{text}"
    return f"{word} {text}"


def add_article(name: object) -> str:
    """Return a name as a sentence needs it: « le Dr Martin », « la Clinique du Parc », but « Mme Petit »."""
    article = ARTICLES.get(str(name).partition(" ")[0])
    return elide(article, name) if article else str(name)


def _pluralize(word: str) -> str:
    if word.endswith(("s", "x", "z")):
        return word
    return f"{word}x" if word.endswith("eau") else f"{word}s"


def format_count(number: int, words: str) -> str:
    """Format a number and a noun phrase: "1 facture émise", "2 factures émises".

    From two upwards, an "s" is added to every word that does not end in "s", "x" or "z"
    ("x" after "eau").
    """
    plural_words = [_pluralize(word) for word in words.split()]
    return f"{number} {agree(number, words, ' '.join(plural_words))}"


def format_hours(hours: Decimal | int) -> str:
    """Return a number of hours in words, unlike a time of day: « 7 heures » or « 1 heure 30 minutes »."""
    whole, minutes = divmod(round(hours * 60), 60)
    if whole and minutes:
        return f"{format_count(whole, 'heure')} {format_count(minutes, 'minute')}"
    return format_count(minutes, "minute") if minutes else format_count(whole, "heure")


def format_large_count(number: int, singular: str, plural: str) -> str:
    """Format a number with thousands separators, and words whose plural is given: "1 200 messages ont"."""
    return f"{format_thousands(number)} {agree(number, singular, plural)}"


def agree(number: float | Decimal, singular: str, plural: str) -> str:
    """Return the form that agrees with a number. In French, the plural starts at 2."""
    return plural if number >= 2 else singular


def format_thousands(number: int) -> str:
    """Format an integer with the French thousands separator, a narrow no-break space: 1 234."""
    return f"{number:,}".replace(",", "\u202f")


def format_percent(
    part: Decimal | float | str,
    whole: Decimal | float = 100,
    *,
    decimals: int = 1,
    rounding: str = ROUND_HALF_UP,
    signed: bool = False,
) -> str:
    """Format `part` out of `whole` as « 12,5 % » or « 80 % », or as a dash if `whole` is zero.

    Args:
        rounding: A mode of `decimal`. Pass ROUND_DOWN where « 100 % » must mean everybody.
        signed: Write it as a change, with its sign and all its decimals: « +10,0 % », « −4,0 % ».
    """
    if not whole:
        return "–"
    exact = 100 * Decimal(str(part)) / Decimal(str(whole))
    percent = exact.quantize(Decimal(10) ** -decimals, rounding)
    digits = f"{abs(percent if signed else percent.normalize()):,f}"
    text = digits.replace(",", "\u202f").replace(".", ",") + " %"
    if percent < 0:
        return f"−{text}"
    return f"+{text}" if signed and percent else text


ONE_CENT = Decimal("0.01")


ZERO_EUROS = Decimal("0.00")


def round_to_cents(amount: Decimal | int | None) -> Decimal:
    """Round euros to two decimals, since a database may return more or fewer. None gives 0.00."""
    return Decimal(amount or 0).quantize(ONE_CENT)


def euros(amount: Decimal | int | None) -> str:
    """Format an amount as "1 250,00 €", with non-breaking spaces."""
    whole, _, decimals = f"{round_to_cents(amount):,.2f}".partition(".")
    grouped = whole.replace(",", "\u202f")
    return f"{grouped},{decimals} €"


def spell_out_greeting(text: str) -> str:
    """Write the title of a text's greeting in full, as letters do: « Bonjour Madame Anne Martin »."""
    return text.replace("Bonjour Mme ", "Bonjour Madame ", 1).replace("Bonjour M. ", "Bonjour Monsieur ", 1)
