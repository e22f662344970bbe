"""Reading a video conference's connection log and matching it to a half-day and its participants."""

import re
from collections import Counter, defaultdict
from dataclasses import dataclass

from django.core.files.uploadedfile import UploadedFile
from django.utils import timezone

from association.people.models import PersonEmail
from association.people.rules.names import TITLE_PATTERN
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date, french_time
from cms.imports.bounded_reading import PUBLIC_UPLOAD_LIMITS
from cms.imports.columns import normalise_label
from cms.imports.file_validation import MAX_BYTES, MAX_SMALL_FILE_TEXT_LENGTH, check_file
from cms.imports.reading import read_rows
from training.catalogue.models import SessionSlot
from training.registration.models import Registration
from training.registration.rules import connection_reports
from training.registration.rules.attendance import has_connected_long_enough
from training.registration.rules.connection_durations import ONE_MINUTE, Connection, count_minutes

#: This allows for five hundred people who each connect ten times.
MAX_LOG_ROWS = 5_000
MAX_NAME_LENGTH = 200
#: The log of the next or previous half-day may overlap this one a little, but not by this share of it.
MIN_COVERAGE_RATIO = 0.25
BRACKETS_PATTERN = re.compile(r"[(\[]([^()\[\]]*)[)\]]")


@dataclass(frozen=True)
class ConnectionLog:
    """What a connection log says about one half-day.

    Attributes:
        minutes: For each registration found in the log, the minutes that they certainly attended.
        present: For each registration found, whether they attended, or None if the log cannot tell.
        unmatched_names: The names that match no registration.
        period: The date and hours of the log, in French; empty if it gives none.
        warnings: French sentences about what the user must check.
        proves_absence: Whether the log is complete enough to mark as absent those who are not in it.
    """

    minutes: dict[Registration, int]
    present: dict[Registration, bool | None]
    unmatched_names: list[str]
    period: str
    warnings: list[str]
    proves_absence: bool


def read_log(file: UploadedFile, registrations: list[Registration], slot: SessionSlot) -> ConnectionLog:
    """Read an uploaded connection log. Only the time within the half-day counts, waiting room excluded.

    Raises:
        BusinessRuleError: The file is unreadable or too long, or is the log of another day or half-day.
    """
    rows, warnings = _read_rows(file)
    try:
        report = connection_reports.parse_report(rows)
        moments, month_assumed_first = connection_reports.parse_timestamps(
            report.timestamps, slot.day, timezone.get_current_timezone()
        )
        by_line = connection_reports.get_connections(report, moments, slot.starts_at)
    except connection_reports.UnreadableReportError as error:
        raise BusinessRuleError(str(error)) from None
    connections = list(by_line.values())
    is_dated = any(map(connection_reports.has_date, moments))
    period = _describe_period(connections, is_dated) if moments and connections else ""
    covered = count_minutes(connections, slot.starts_at, slot.ends_at)[1]
    length = (slot.ends_at - slot.starts_at) // ONE_MINUTE
    if period and covered < length * MIN_COVERAGE_RATIO:
        raise BusinessRuleError(
            f"Ce relevé n’est pas celui de cette demi-journée. Ses connexions ont eu lieu {period}."
        )
    if not is_dated:
        warnings.append("La date de ce relevé n’a pas pu être contrôlée. Vérifiez que c’est le bon fichier.")
    if month_assumed_first:
        warnings.append(
            f"La date « {report.timestamps[0]} » a été lue au format américain, le mois avant le "
            "jour. Vérifiez que c’est le bon fichier."
        )
    is_complete = has_connected_long_enough(covered, slot.starts_at, slot.ends_at)
    if not is_complete:
        warnings.append(
            f"Ce relevé ne couvre que {covered} minutes sur {length}. Vérifiez qu’il est complet et "
            "dans le bon fuseau horaire, puis cochez vous-même les présences."
        )
    by_registration, unmatched_names = _group_by_registration(report.lines, by_line, registrations)
    minutes, present = {}, {}
    for registration, own_connections in by_registration.items():
        bounds = count_minutes(own_connections, slot.starts_at, slot.ends_at)
        certainly, possibly = (
            has_connected_long_enough(bound, slot.starts_at, slot.ends_at) for bound in bounds
        )
        minutes[registration] = bounds[0]
        present[registration] = certainly if is_complete and certainly == possibly else None
    if is_complete and (undecided := [str(row.person) for row in present if present[row] is None]):
        warnings.append(
            f"À cocher vous-même : {', '.join(undecided)}. Le relevé donne une durée de connexion, "
            "sans le détail des horaires ; seules les minutes certaines sont comptées."
        )
    return ConnectionLog(minutes, present, unmatched_names, period, warnings, is_complete and bool(minutes))


def _read_rows(file: UploadedFile) -> tuple[list, list[str]]:
    content = file.read(MAX_BYTES + 1)
    checked = check_file(file.name, content)
    if checked.kind == "xlsx" and not checked.is_small:
        raise BusinessRuleError("Ce fichier est trop volumineux : enregistrez le relevé au format .csv.")
    rows, notes = read_rows(
        checked.kind, content, limits=PUBLIC_UPLOAD_LIMITS, max_text=len(content) + MAX_SMALL_FILE_TEXT_LENGTH
    )
    if len(rows) > MAX_LOG_ROWS:
        raise BusinessRuleError("Ce fichier est trop long pour le relevé d’une demi-journée.")
    return rows, notes


def _describe_period(connections: list[Connection], is_dated: bool) -> str:
    """Return, for example, « le 29 janvier 2027, de 9 h à 12 h 30 »."""
    start = min(connection.start for connection in connections)
    end = max(connection.end for connection in connections)
    if start.date() != end.date():
        return f"du {french_date(start)} au {french_date(end)}"
    hours = f"de {french_time(start)} à {french_time(end)}"
    return f"le {french_date(start)}, {hours}" if is_dated else hours


def _group_by_registration(lines: list, connections: dict, registrations: list) -> tuple[dict, list[str]]:
    """Return the connections of each registration, and the names that match none.

    A person is recognised by their e-mail address, else by their name. Platforms put in brackets either a
    remark, as in « Anne Martin (Externe) », or the original name, as in « iPhone (Anne Martin) ».
    """
    by_email, by_name = _index_registrations(registrations)
    grouped, unmatched_names = {}, []
    for line in lines:
        name = line.name[:MAX_NAME_LENGTH]
        names = [
            _get_name_words(text)
            for text in (name, BRACKETS_PATTERN.sub(" ", name), *BRACKETS_PATTERN.findall(name))
        ]
        registration = by_email.get(line.email) or next(filter(None, map(by_name.get, names)), None)
        if registration is None:
            unmatched_names.append(name or line.email)
        else:
            grouped.setdefault(registration, []).extend([connections[line]] if line in connections else [])
    return grouped, list(dict.fromkeys(filter(None, unmatched_names)))


def _index_registrations(
    registrations: list[Registration],
) -> tuple[dict[str, Registration], dict[frozenset[str], Registration]]:
    """Index the registrations by e-mail address and by name, leaving out shared addresses and names."""
    people = {registration.person_id: registration for registration in registrations}
    emails = PersonEmail.objects.trusted().filter(person__in=people).values_list("address", "person")
    by_name = defaultdict(list)
    for registration in registrations:
        by_name[_get_name_words(f"{registration.person.first_name} {registration.person.last_name}")].append(
            registration
        )
    by_unique_name = {
        words: namesakes[0] for words, namesakes in by_name.items() if words and len(namesakes) == 1
    }
    email_counts = Counter(email.lower() for email, _ in emails)
    return {
        email.lower(): people[person_id] for email, person_id in emails if email_counts[email.lower()] == 1
    }, by_unique_name


def _get_name_words(name: str) -> frozenset[str]:
    """Return the words of a name, in any order and without titles such as « Dr »."""
    return frozenset(word for word in normalise_label(name).split() if not TITLE_PATTERN.match(f"{word} "))
