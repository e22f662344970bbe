"""Parsing of a board's schedule, such as « 1er et 3e mardi, 17 h 30 », and the dates of its sessions."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Sequence, Sized
from dataclasses import dataclass, replace
from datetime import date, time, timedelta
from functools import lru_cache

from cms.core.french import format_list

WEEKDAY_NAMES = ("lundi", "mardi", "mercredi", "jeudi", "vendredi", "samedi", "dimanche")
MONTH_NAMES = (
    "janvier", "février", "mars", "avril", "mai", "juin",
    "juillet", "août", "septembre", "octobre", "novembre", "décembre",
)  # fmt: skip
LAST_IN_MONTH = -1
YEAR = timedelta(days=366)
MAX_SCHEDULE_LENGTH = 300
#: The ending of a schedule that is kept as text, such as « à la demande ». No session is generated from it.
TEXT_SCHEDULE_SUFFIX = " (dates auprès du secrétariat)"
#: Pattern → the words that the parser reads instead, in a text without capitals or accents.
SYNONYMS = {
    r"\b(?:apres[- ]midi|matin|soir|hebdo)s?\b|\bmidi(?=,? \d+ ?[h:])": " ",
    r"\bmidi\b": "12 h",
    r"\b(?:1|une) ?(?:x|fois)? ?(?:/|par) ?(?=sem)": " ",
    r"\b[12] ?(?:x|fois)? ?(?:/|par) ?mois|\b(?:bi-?)?mensuel(?:le)?\b": "mois",
    r"\bhors\b": "sauf",
    **{rf"\b{name[:3]}\b\.?": name for name in WEEKDAY_NAMES},
    **{rf"\b{word}\b": digit for word, digit in zip(("deux", "trois", "quatre", "six"), "2346", strict=True)},
    r"\b(?:une?|1) (?:(\w+di|dimanche)|semaine|fois)(?: sur | ?/ ?)(\d)\b": r"\1 toutes les \2 semaines",
    r"\btous les (?:14|15|quatorze|quinze) jours|\b(?:par|chaque) quinzaine": "toutes les 2 semaines",
    r"\b(?:un|1) mois sur (\d)\b": r"tous les \1 mois",
    r"\bbimestriel(?:le)?\b": "tous les 2 mois",
    r"\btrimestriel(?:le)?\b|\b(?:tous les|chaque) trimestres?\b": "tous les 3 mois",
    # « 1er mardi et 3e jeudi, 8 h » is two rhythms with the same time.
    r"(\de\w* \w+di) et (?:le )?((?:\de\w*|dernier) \w+di)"
    r"((?: du mois)?[ ,a]*\d\d? ?[h:] ?\d*)(?= *(?:;|$))": (r"\1\3 et \2\3"),
}
WEEK_RANK_BY_WORD = {
    "premier": 1,
    "deuxieme": 2,
    "second": 2,
    "troisieme": 3,
    "quatrieme": 4,
    "cinquieme": 5,
    "dernier": LAST_IN_MONTH,
}
#: Words that the parser ignores. "Férié" is among them because no board meets on a public holiday unless its
#: secretary arranges it.
IGNORED_WORDS = {
    "a", "chaque", "de", "des", "du", "en", "et", "ferie", "feries", "hebdomadaire", "jour", "jours", "le",
    "les", "mois", "semaine", "semaines", "tous", "toutes", "d", "partir", "sem",
}  # fmt: skip
TIME_PATTERN = re.compile(r"\b(\d{1,2})\s*(?:heures?|h|:)(?:\s*(\d{2}))?(?![a-z\d])")
WEEKDAY_PATTERN = f"(?:{'|'.join(WEEKDAY_NAMES)})"
START_DATE_PREFIX = "a partir du|a compter du|des le|depuis le"
#: Matches a start or end date: « à partir du 1/9/2027 », « jusqu’au 31 août 2027 ».
DATE_BOUND_PATTERN = re.compile(
    rf"(?:({START_DATE_PREFIX})|jusqu.? ?au) (\d{{1,2}})(?:er)?[/ ](\d{{1,2}}|[a-z]+)[/ ](20\d\d)\b"
)
INTERVAL_PATTERN = re.compile(r"\btou(?:te)?s les ([2-9]) (semaines|mois)\b")
#: The first rhythm of « lundi 8 h et jeudi 17 h », and what separates it from the next.
FIRST_RHYTHM_PATTERN = re.compile(
    rf"({WEEKDAY_PATTERN}.*?\d ?[h:](?: ?\d\d)?) *(?:[,/+ ]|\bet\b)+"
    rf"(?=(?:les? |tous les |chaque )?(?:(?:\d[a-z]{{1,4}}|dernier|premier)(?: et |,? ))*"
    rf"{WEEKDAY_PATTERN}.*\d ?[h:])"
)
ON_DEMAND_PATTERN = re.compile(r"\b(?:(?:a la|sur) demande|(?:selon(?: les)?|au|si) besoins?)\b")
SEMICOLON_MESSAGE = "Séparez les rythmes par un point-virgule : « 1er lundi, 8 h ; 3e jeudi, 17 h »."
SCHEDULE_EXAMPLE_MESSAGE = "Écrivez par exemple « tous les jeudis, 17 h 30 » ou « 1er et 3e mardi, 8 h »."
AMBIGUOUS_FREQUENCY = (
    "Choisissez une seule de ces formes : « un jeudi sur deux, 17 h, à partir du 07/01/2027 », "
    "« 1er et 3e jeudi, 17 h » ou « jeudi des semaines paires, 17 h »."
)
#: The period searched for overlaps. Two clauses that ever share a day do so within seven years of both having
#: begun.
OVERLAP_CHECK_START = date(2024, 1, 1)
OVERLAP_CHECK_PERIOD = 7 * YEAR


@dataclass(frozen=True)
class ScheduleClause:
    """One recurrence rule of a schedule: a set of days that share the same time.

    Attributes:
        weekdays: 0 is Monday.
        ends: The end time, or None if it is not given.
        ranks: The occurrences of the weekday within the month (1 to 5, or LAST_IN_MONTH). Empty means all.
        parity: 0 for even ISO weeks, 1 for odd ones, None for all.
        excluded_months: The months without sessions (1 to 12).
        first: The first day on which the rule applies, or None for no limit.
        last: The last day on which the rule applies, or None for no limit.
        weeks: The interval in weeks, counted from `first` regardless of week numbers.
        months: The interval in months, counted from `first`.
    """

    weekdays: tuple[int, ...]
    begins: time
    ends: time | None = None
    ranks: tuple[int, ...] = ()
    parity: int | None = None
    excluded_months: tuple[int, ...] = ()
    first: date | None = None
    last: date | None = None
    weeks: int = 1
    months: int = 1

    @property
    def has_interval(self) -> bool:
        """Whether the sessions are counted from `first`, which must then be the day of one."""
        return self.weeks > 1 or self.months > 1

    def falls_on(self, day: date) -> bool:
        if not (self.first or day) <= day <= (self.last or day):
            return False
        if day.weekday() not in self.weekdays or day.month in self.excluded_months:
            return False
        if self.parity is not None and day.isocalendar().week % 2 != self.parity:
            return False
        if self.first:
            first_monday = self.first - timedelta(days=self.first.weekday())
            elapsed_weeks = (day - first_monday).days // 7
            elapsed_months = 12 * (day.year - self.first.year) + day.month - self.first.month
            if elapsed_weeks % self.weeks != 0 or elapsed_months % self.months != 0:
                return False
        if not self.ranks:
            return True
        rank = (day.day + 6) // 7
        is_last = (day + timedelta(days=7)).month != day.month
        return rank in self.ranks or (is_last and LAST_IN_MONTH in self.ranks)

    def __str__(self) -> str:
        parts = [self._format_days()]
        if self.ends:
            parts.append(f"de {_format_time(self.begins)} à {_format_time(self.ends)}")
        else:
            parts.append(_format_time(self.begins))
        if self.excluded_months:
            months = format_list([MONTH_NAMES[month - 1] for month in self.excluded_months])
            parts.append(f"sauf en {months}")
        if self.first:
            parts.append(f"à partir du {self.first:%d/%m/%Y}")
        if self.last:
            parts.append(f"jusqu’au {self.last:%d/%m/%Y}")
        return ", ".join(parts)

    def _format_days(self) -> str:
        names = format_list([f"{WEEKDAY_NAMES[day]}s" for day in self.weekdays])
        if self.ranks:
            irregular_ranks = {1: "1er", LAST_IN_MONTH: "dernier"}
            ranks = format_list([irregular_ranks.get(rank, f"{rank}e") for rank in self.ranks])
            frequency = f", tous les {self.months} mois" if self.months > 1 else " du mois"
            weekdays = format_list([WEEKDAY_NAMES[day] for day in self.weekdays])
            days = f"{ranks} {weekdays}{frequency}"
        elif self.weeks == 2 and len(self.weekdays) == 1:
            days = f"un {WEEKDAY_NAMES[self.weekdays[0]]} sur deux"
        elif self.weeks > 1:
            frequency = "une semaine sur deux" if self.weeks == 2 else f"toutes les {self.weeks} semaines"
            days = f"les {names}, {frequency}"
        elif self.parity is None:
            days = f"tous les {names}"
        else:
            parity = "impaires" if self.parity == 1 else "paires"
            days = f"les {names} des semaines {parity}"
        return days


def parse_schedule(text: str) -> list[ScheduleClause]:
    """Parse a schedule whose clauses are separated by semicolons.

    Raises:
        ValueError: The text is not understood. The message is in French.
    """
    clauses = []
    for part in _normalise(text).split(";"):
        if part.strip():
            clauses += _parse_part(part)
    if not clauses:
        raise ValueError(f"Indiquez quand la RCP se réunit. {SCHEDULE_EXAMPLE_MESSAGE}")
    return clauses


def get_clauses(schedule: str) -> list[ScheduleClause]:
    """Return the clauses of a stored schedule. One that is kept as text has none."""
    try:
        return parse_schedule(schedule)
    except ValueError:
        return []


def clean_schedule(text: str) -> str:
    """Validate a schedule and return its canonical wording, which parses to the same clauses.

    A schedule that is kept as text is returned unchanged, and « à la demande » becomes one.

    Raises:
        ValueError: The text is too long or not understood, two clauses share a day, or every clause has an
            end date. The message is in French.
    """
    if len(text) > MAX_SCHEDULE_LENGTH:
        raise ValueError("Ce texte est trop long.")
    if text.endswith(TEXT_SCHEDULE_SUFFIX):
        return text
    words = _normalise(text)
    if ON_DEMAND_PATTERN.search(words) and not re.search(WEEKDAY_PATTERN, words):
        return keep_as_text(text)
    clauses = parse_schedule(text)
    for begins in {clause.first or OVERLAP_CHECK_START for clause in clauses if len(clauses) > 1}:
        days = [
            day
            for clause in clauses
            for day in get_scheduled_days([clause], begins, begins + OVERLAP_CHECK_PERIOD)
        ]
        if len(days) > len(set(days)):
            raise ValueError("Deux séances auraient lieu le même jour : créez deux RCP distinctes.")
    if all(clause.last for clause in clauses):
        raise ValueError("Indiquez le rythme suivant après un point-virgule, ou enregistrez une fermeture.")
    return " ; ".join(map(str, clauses))


def keep_as_text(text: str) -> str:
    """Return the stored form of a schedule that is not understood. It refers to the secretariat."""
    return text[: MAX_SCHEDULE_LENGTH - len(TEXT_SCHEDULE_SUFFIX)] + TEXT_SCHEDULE_SUFFIX


def switch_schedule(current: str, new: str, first: date) -> str:
    """Return the schedule that follows `current` before the day `first`, and `new` from that day.

    Raises:
        ValueError: The new schedule is kept as text or has dates of its own. The message is in French.
    """
    clauses = get_clauses(new)
    eve = first - timedelta(days=1)
    if not clauses or any(clause.last or (clause.first and not clause.has_interval) for clause in clauses):
        raise ValueError("Avec cette date, indiquez seulement les nouveaux jours et l’heure dans « Rythme ».")
    ending = [
        replace(clause, last=min(clause.last or eve, eve))
        for clause in get_clauses(current)
        if (clause.first or eve) <= eve
    ]
    # A clause with an interval counts from its first day, which must therefore be the day of a session.
    starting = []
    for clause in clauses:
        if clause.has_interval:
            days = get_scheduled_days([clause], first, first + YEAR)
            starting.append(replace(clause, first=min(days, default=clause.first)))
        else:
            starting.append(replace(clause, first=first))
    return clean_schedule(";".join(map(str, ending + starting)))


def drop_past_dates(schedule: str, on: date) -> str:
    """Remove from a schedule the clauses that ended before a day, and the start dates that have passed."""
    clauses = []
    for clause in get_clauses(schedule):
        if clause.last and clause.last < on:
            continue
        if clause.first and clause.first <= on and not clause.has_interval:
            clause = replace(clause, first=None)
        clauses.append(clause)
    return " ; ".join(map(str, clauses)) or schedule


def get_scheduled_days(
    clauses: Sequence[ScheduleClause], first: date, last: date
) -> dict[date, ScheduleClause]:
    """Map each scheduled day from `first` to `last` inclusive to its clause. Public holidays are included."""
    days = (first + timedelta(days=number) for number in range((last - first).days + 1))
    return {day: clause for day in days for clause in clauses if clause.falls_on(day)}


def suggest_fortnightly_schedule(text: str, on: date) -> str:
    """Rewrite a schedule of even or odd weeks as "every 14 days", around the end of a 53-week year.

    Weeks 53 and 1 are both odd, so the two schedules give the same dates until then and different ones after.

    Args:
        on: The current day. A suggestion is made in December and January only.

    Returns:
        The rewritten schedule, which keeps the dates of December, or "" if there is nothing to suggest.
    """
    year = on.year if on.month == 12 else on.year - 1
    if on.month not in (12, 1) or date(year, 12, 28).isocalendar().week != 53:
        return ""
    clauses = get_clauses(text)
    year_end = date.fromisocalendar(year, 53, 7)
    rewritten = []
    for clause in clauses:
        # The 14 days before December hold a session to count from.
        days = get_scheduled_days([replace(clause, excluded_months=())], date(year, 11, 17), year_end)
        if clause.parity is not None and days and (clause.last or date.max) > year_end:
            rewritten.append(replace(clause, parity=None, weeks=2, first=min(days)))
        else:
            rewritten.append(clause)
    return "" if rewritten == clauses else " ; ".join(map(str, rewritten))


def _parse_part(text: str) -> list[ScheduleClause]:
    """Parse the rhythms that no semicolon separates.

    They must have the same form. In « semaines paires, lundi 8 h et jeudi 17 h », nothing says whether the
    Thursdays are those of even weeks.
    """
    clauses = [_parse_clause(part) for part in FIRST_RHYTHM_PATTERN.sub(r"\1;", text).split(";")]
    forms = {
        (bool(clause.ranks), clause.parity is None, clause.excluded_months, clause.first, clause.last)
        for clause in clauses
    }
    if len(forms) > 1:
        raise ValueError(SEMICOLON_MESSAGE)
    return clauses


def _parse_clause(text: str) -> ScheduleClause:
    intervals = {(unit, int(count)) for count, unit in INTERVAL_PATTERN.findall(text)}
    if not intervals:
        return _parse_dated_clause(text)
    # In « tous les 15 jours à partir du jeudi 7 janvier 2027 », only the date names the weekday.
    text = re.sub(rf"({START_DATE_PREFIX}) ({WEEKDAY_PATTERN})", r"\2 \1", text)
    unit, count = intervals.pop()
    # What is left of « tous les 2 mois » asks for the week of the month.
    clause = _parse_dated_clause(INTERVAL_PATTERN.sub(f" {unit} ", text))
    if intervals or clause.parity is not None or (clause.ranks and unit == "semaines"):
        raise ValueError(AMBIGUOUS_FREQUENCY)
    if clause.first is None:
        raise ValueError(
            "Ajoutez la date d’une séance pour calculer les suivantes. Exemple : « à partir du 07/01/2027 »."
        )
    if not replace(clause, excluded_months=()).falls_on(clause.first):
        raise ValueError(
            f"Le {clause.first:%d/%m/%Y} est un {WEEKDAY_NAMES[clause.first.weekday()]} qui ne suit pas ce "
            "rythme : indiquez la date d’une séance."
        )
    return replace(clause, months=count) if unit == "mois" else replace(clause, weeks=count)


def _parse_dated_clause(text: str) -> ScheduleClause:
    """Parse a clause together with its optional start and end dates."""
    matches = DATE_BOUND_PATTERN.findall(text)
    rest = DATE_BOUND_PATTERN.sub(" ", text)
    bounds = {"first" if begins else "last": _parse_date(*day) for begins, *day in matches}
    if len(bounds) < len(matches) or re.search(f"jusqu|{START_DATE_PREFIX}", rest):
        raise ValueError("Indiquez une date complète : « à partir du 01/09/2027 ».")
    if bounds.get("last", date.max) < bounds.get("first", date.min):
        raise ValueError("La date de fin d’un rythme doit être postérieure à sa date de début.")
    return replace(_parse_days_and_times(rest), first=bounds.get("first"), last=bounds.get("last"))


def _parse_date(day: str, month: str, year: str) -> date:
    names = [_normalise(name) for name in MONTH_NAMES]
    try:
        month_number = int(month) if month.isdecimal() else names.index(month) + 1
        return date(int(year), month_number, int(day))
    except ValueError:
        raise ValueError(f"Le {day} {month} {year} n’existe pas.") from None


def _parse_days_and_times(text: str) -> ScheduleClause:
    hours = [_parse_time(*match) for match in TIME_PATTERN.findall(text)]
    included, _, excluded = TIME_PATTERN.sub(" ", text).partition("sauf")
    if re.search(r"(di|che)s?( a | au |\s*[-–]\s*)[a-z]+(di|che)", included):
        raise ValueError("Indiquez chaque jour : « lundi, mardi et jeudi ».")
    weekdays, ranks, parities = _parse_day_words(_split_words(included))
    if not weekdays:
        raise ValueError(f"Il manque le jour de la semaine. {SCHEDULE_EXAMPLE_MESSAGE}")
    if not ranks and re.search(r"\bmois\b", included):
        raise ValueError("Précisez le jour du mois : « 1er mardi », « dernier jeudi ».")
    if not hours:
        raise ValueError(f"Il manque l’heure. {SCHEDULE_EXAMPLE_MESSAGE}")
    # « lundi 8 h et jeudi 17 h » must not be read as 8:00 to 17:00, nor « 1er mardi et 3e jeudi » as four
    # days a month.
    between = TIME_PATTERN.split(text)[3] if len(hours) == 2 else "a"
    is_one_time_range = len(hours) <= 2 and between.strip() in ("a", "-", "–")
    if not is_one_time_range or _has_several_frequencies(included, weekdays, ranks, parities):
        raise ValueError(SEMICOLON_MESSAGE)
    if len(hours) == 2 and hours[1] <= hours[0]:
        raise ValueError("L’heure de fin doit être postérieure à l’heure de début.")
    return ScheduleClause(
        weekdays=tuple(sorted(weekdays)),
        begins=hours[0],
        ends=hours[1] if len(hours) == 2 else None,
        ranks=tuple(sorted(ranks, key=lambda rank: rank % 7)),  # LAST_IN_MONTH comes last.
        parity=parities.pop() if parities else None,
        excluded_months=_parse_months(excluded),
    )


def _has_several_frequencies(text: str, weekdays: Sized, ranks: Sized, parities: Sized) -> bool:
    """Return whether the days of one clause do not all recur in the same way."""
    if len(parities) > 1 or (parities and ranks):
        return True
    if len(weekdays) <= 1:
        return False
    if (ranks or parities) and re.search(r"tous|chaque|paires?\b.*di", text):
        return True
    frequency_after_day = re.search(r"di\b.*(\d(e|er|eme)|ieme|ier|second|tou|chaque)s?\b", text)
    return bool(ranks and frequency_after_day)


def _parse_day_words(words: Iterable[str]) -> tuple[set[int], set[int], set[int]]:
    """Return the (weekdays, ranks, week parities) named by these words."""
    weekdays = set()
    ranks = set()
    parities = set()
    for word in words:
        singular = word.removesuffix("s")
        if singular in WEEKDAY_NAMES:
            weekdays.add(WEEKDAY_NAMES.index(singular))
        elif singular in WEEK_RANK_BY_WORD:
            ranks.add(WEEK_RANK_BY_WORD[singular])
        elif re.fullmatch(r"[1-5](er|e|eme|ieme|nd)", singular):
            ranks.add(int(singular[0]))
        elif singular in ("paire", "impaire"):
            parities.add(1 if singular == "impaire" else 0)
        else:
            raise ValueError(f"« {word} » n’est pas reconnu. {SCHEDULE_EXAMPLE_MESSAGE}")
    return weekdays, ranks, parities


def _parse_months(text: str) -> tuple[int, ...]:
    # Ranges are refused, because « de juin à août » would be read as two months instead of three.
    words = _split_words(text) + re.findall(r"[a-z] ?([-–]|\ba\b) ?[a-z]", text)
    names = [_normalise(month) for month in MONTH_NAMES]
    if unknown := [word for word in words if word not in names]:
        raise ValueError(
            f"Après « sauf », « {unknown[0]} » n’est pas reconnu : indiquez des mois. Pour annuler une "
            "date, utilisez la liste des séances."
        )
    return tuple(sorted({names.index(word) + 1 for word in words}))


def _split_words(text: str) -> list[str]:
    return [word for word in re.findall(r"[a-z\d]+", text) if word not in IGNORED_WORDS]


@lru_cache
def _normalise(text: str) -> str:
    """Lowercase a text, strip its accents and apply SYNONYMS. « 1ᵉʳ » becomes « 1er »."""
    decomposed = unicodedata.normalize("NFKD", text).lower()
    text = "".join(char for char in decomposed if not unicodedata.combining(char))
    for pattern, words in SYNONYMS.items():
        text = re.sub(pattern, words, text)
    return text


def _parse_time(hours: str, minutes: str) -> time:
    if not (5 <= int(hours) <= 22 and int(minutes or 0) < 60):
        raise ValueError("Indiquez une heure entre 5 h et 22 h 59.")
    return time(int(hours), int(minutes or 0))


def _format_time(hour: time) -> str:
    minutes = f" {hour.minute:02d}" if hour.minute else ""
    return f"{hour.hour} h{minutes}"
