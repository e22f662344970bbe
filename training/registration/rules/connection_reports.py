"""Parses the attendance reports of Teams, Zoom, Webex and the like, in French or in English.

Teams writes numbered sections: a summary, one line per person, then one line per connection. Zoom writes an
optional summary of the meeting, then one line per connection, or per person if « utilisateurs uniques » is
ticked; for a webinar, it writes one table per role. Both follow the date format of the account, whatever the
language of the headings. Webex writes one line per connection, which starts with the meeting's name and
hours, and wraps times as ="…". Lists of join and leave events, which give no durations, are refused.
"""

import re
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime, time, timedelta, tzinfo

from association.records.names import normalize_for_search
from training.registration.rules.connection_durations import Connection, parse_duration_minutes

#: The columns that matter come first; those of a webinar's registration form may follow.
MAX_COLUMNS = 50
MAX_TIMESTAMP_LENGTH = 50
SECTION_TITLE_PATTERN = re.compile(r"\d\. ")
#: Patterns matched against column headings, after case and accents are removed.
NAME_HEADING_PATTERN = re.compile(r"\b(nom|name)\b|^participants?$")
OTHER_NAME_HEADING_PATTERN = re.compile(r"\b(salle|room|pays|country|region)\b")
FIRST_NAME_HEADING_PATTERN = re.compile(r"^(prenom|first name)$")
LAST_NAME_HEADING_PATTERN = re.compile(r"^(nom|nom de famille|last name)$")
ORIGINAL_NAME_HEADING_PATTERN = re.compile(r"\b(nom|name)\b.*\borigin")
EMAIL_HEADING_PATTERN = re.compile(r"mail|courrie[lr]|messagerie")
DURATION_HEADING_PATTERN = re.compile(r"\b(minutes|duree|duration)\b")
OTHER_DURATION_HEADING_PATTERN = re.compile(r"\b(heures|hours|seconde?s|attente|waiting)\b")
WAITING_ROOM_HEADING_PATTERN = re.compile(r"^(in |en |dans la )?(waiting room|salle d ?attente)$")
REGISTRATION_HEADING_PATTERN = re.compile(r"regist|inscri")
REGISTRATION_EMAIL_HEADING_PATTERN = re.compile(r"^(?=.*(regist|inscri)).*(mail|courrie[lr])")
MEETING_HEADING_PATTERN = re.compile(r"^(topic|sujet|(meeting|webinar) id)$")
#: The columns in which Webex repeats the name and the planned hours of the meeting.
MEETING_DETAIL_HEADING_PATTERN = re.compile(
    r"^(event|meeting|session|webinar) (name|(start|end) time)$"
    r"|^(nom|heure de (debut|fin)) d\w .*(reunion|evenement|session|webinaire)$"
)
LEAVE_HEADING_PATTERN = re.compile(r"\b(leave|depart|sortie)\b")
#: Webex's ="…", which stops Excel from converting a time, and its mark for an empty cell.
CELL_NOISE_PATTERN = re.compile(r'^="(.*)"$|^N/A$')
IN_WAITING_ROOM = {"yes": True, "oui": True, "no": False, "non": False, "": False}
ORGANISER_ROLES = ("organizer", "organiser", "organisateur", "host")

TIMESTAMP_PATTERN = re.compile(
    r"(?P<day>.*?)[ ,T]*(?<!\d)(?P<hour>\d{1,2})(?::| ?h ?)(?P<minute>\d\d)(?::(?P<second>\d\d)(?:\.\d+)?)?"
    r" ?(?:(?P<half>[ap])\.? ?m\.?)? ?(?P<offset>Z|[+-]\d\d:\d\d)?",
    re.IGNORECASE,
)
#: How the name of each month begins, in English or in French.
MONTH_PREFIXES = (
    "jan", "feb|fev", "mar", "apr|avr", "may|mai", "jun|juin",
    "jul|juil", "aug|aou", "sep", "oct", "nov", "dec",
)  # fmt: skip


class UnreadableReportError(ValueError):
    """The report cannot be read with certainty. The message is in French, for the user."""


@dataclass(frozen=True)
class ReportLine:
    """One line about a participant. `timestamps` holds the times of joining and leaving, as written."""

    number: int
    name: str
    email: str
    minutes: int | None
    timestamps: tuple[str, ...]
    in_waiting_room: bool
    is_organiser: bool
    #: The address with which the person registered for a Teams webinar. Guests have no other.
    registration_email: str


@dataclass
class ConnectionReport:
    """The lines about participants, and the timestamps found in the summary above them."""

    lines: list[ReportLine] = field(default_factory=list)
    summary_timestamps: list[str] = field(default_factory=list)
    #: The time zone that the headings state, if any.
    zone: tzinfo | None = None

    @property
    def timestamps(self) -> list[str]:
        """The timestamps of the participants, or else the start and the end of the meeting."""
        return [text for line in self.lines for text in line.timestamps] or self.summary_timestamps[-2:]


@dataclass(frozen=True)
class ColumnPositions:
    """The positions of the columns in a table of participants."""

    names: list[int]
    displayed_name: int | None
    email: int | None
    registration_email: int | None
    duration: int
    leave: int | None
    waiting_room: int | None
    #: Times are recognised by their content, because their headings vary with versions and languages.
    others: list[int]


def parse_report(rows: list[tuple[int, list[str]]]) -> ConnectionReport:
    """Find the participants in the rows of a report, given as (line number, cells).

    Raises:
        UnreadableReportError: No table gives names and durations, or a line of the table is unreadable.
    """
    report = ConnectionReport()
    columns = None
    in_new_section = False
    people: list[ReportLine] = []
    for number, row in rows:
        cells = [CELL_NOISE_PATTERN.sub(r"\1", cell) for cell in row[:MAX_COLUMNS]]
        cells += [""] * (MAX_COLUMNS - len(cells))
        headings = [
            normalize_for_search(cell) if cell and not re.search(r"\d", cell) else "" for cell in cells
        ]
        if SECTION_TITLE_PATTERN.match(cells[0]) and not any(cells[1:]):
            columns = None
            in_new_section = True
        elif new_columns := _find_columns(headings):
            if in_new_section:  # The next section of Teams lists the same people, connection by connection.
                people = report.lines
                report.lines = []
            columns = new_columns
            in_new_section = False
            report.zone = UTC if re.search(r"\b(utc|gmt)\b", " ".join(headings)) else None
        elif columns is None:
            report.summary_timestamps += filter(_match_timestamp, cells)
        elif line := _parse_line(number, cells, columns):
            report.lines.append(line)
    if not report.lines:
        raise UnreadableReportError(
            "Ce fichier ne donne pas le nom et la durée de connexion des participants en français ou en "
            "anglais. Les autres langues et les listes d’arrivées et de départs ne sont pas prises en "
            "charge : téléchargez le rapport de présence de Teams, de Zoom ou de Webex, une fois la réunion "
            "terminée."
        )
    emails: dict[tuple[str, str], str] = {}
    for person in people:  # The connections of two guests with the same name cannot be told apart.
        key = person.name, person.email
        emails[key] = "" if key in emails else person.registration_email
    report.lines = [
        replace(line, registration_email=emails.get((line.name, line.email), line.registration_email))
        for line in report.lines
    ]
    return report


def _find_columns(headings: list[str]) -> ColumnPositions | None:
    """Return the columns if a row holds the headings of a table of participants."""
    headings = ["" if MEETING_DETAIL_HEADING_PATTERN.match(heading) else heading for heading in headings]

    def find(pattern: re.Pattern, unless: re.Pattern | None = None, start: int = 0) -> int | None:
        for position, heading in enumerate(headings[start:], start):
            if heading and pattern.search(heading) and not (unless and unless.search(heading)):
                return position
        return None

    # Zoom's summary also has an e-mail and a duration, those of the host. It may be repeated on each line.
    start = 0 if find(MEETING_HEADING_PATTERN) is None else find(ORIGINAL_NAME_HEADING_PATTERN)
    if start is None:
        return None
    duration = find(DURATION_HEADING_PATTERN, OTHER_DURATION_HEADING_PATTERN, start)
    if duration is None:
        return None
    first_name = find(FIRST_NAME_HEADING_PATTERN, start=start)
    last_name = find(LAST_NAME_HEADING_PATTERN, start=start)
    names = [] if first_name is None or last_name is None else [first_name, last_name]
    displayed_name = find(NAME_HEADING_PATTERN, OTHER_NAME_HEADING_PATTERN, start)
    email = find(EMAIL_HEADING_PATTERN, start=start)
    if duration == displayed_name or (displayed_name is None and email is None):
        return None
    known = (*names, displayed_name, email, duration)
    others = [
        position
        for position, heading in enumerate(headings[start:], start)
        if heading
        and position not in known
        and not (REGISTRATION_HEADING_PATTERN.search(heading) or DURATION_HEADING_PATTERN.search(heading))
    ]
    return ColumnPositions(
        names=names,
        displayed_name=displayed_name,
        email=email,
        registration_email=find(REGISTRATION_EMAIL_HEADING_PATTERN, start=start),
        duration=duration,
        leave=find(LEAVE_HEADING_PATTERN, start=start),
        waiting_room=find(WAITING_ROOM_HEADING_PATTERN, start=start),
        others=others,
    )


def _parse_line(number: int, cells: list[str], columns: ColumnPositions) -> ReportLine | None:
    """Return None for a subtitle, or for somebody who did not join: Teams may still say when they left."""

    def read(position: int | None) -> str:
        return "" if position is None else cells[position]

    duration = cells[columns.duration]
    positions = [position for position in columns.others if _match_timestamp(cells[position])]
    if len(positions) > 2:
        raise UnreadableReportError(
            f"Ligne {number} : plus de deux dates. Ne gardez que les colonnes d’arrivée et de départ."
        )
    timestamps = [] if positions == [columns.leave] else [cells[position] for position in positions[:2]]
    if not duration and not timestamps:
        return None
    minutes = parse_duration_minutes(duration)
    if minutes is None and len(timestamps) < 2:
        raise UnreadableReportError(f"Ligne {number} : la durée de connexion est absente ou illisible.")
    waiting = normalize_for_search(read(columns.waiting_room))
    if waiting not in IN_WAITING_ROOM:
        raise UnreadableReportError(
            f"Ligne {number} : la colonne de la salle d’attente doit contenir « Oui » ou « Non »."
        )
    return ReportLine(
        number=number,
        name=" ".join(map(read, columns.names)).strip() or read(columns.displayed_name),
        email=read(columns.email).lower(),
        minutes=minutes,
        timestamps=tuple(timestamps),
        in_waiting_room=IN_WAITING_ROOM[waiting],
        is_organiser=any(cells[position].lower() in ORGANISER_ROLES for position in columns.others),
        registration_email=read(columns.registration_email).lower(),
    )


def _match_timestamp(text: str) -> re.Match | None:
    """Match a date followed by a time. A time alone is ignored, since its day cannot be checked."""
    if not 0 < len(text) <= MAX_TIMESTAMP_LENGTH:
        return None
    match = TIMESTAMP_PATTERN.fullmatch(" ".join(text.split()))
    return match if match and len(re.findall(r"\d+", match["day"])) > 1 else None


@dataclass(frozen=True)
class ParsedTimestamps:
    """The moment of each timestamp of a report, by its text."""

    moments: dict[str, datetime]
    #: Whether the month was assumed to come before the day, although it might not.
    is_month_assumed_first: bool = False


def parse_timestamps(texts: list[str], day: date, zone: tzinfo) -> ParsedTimestamps:
    """Parse the timestamps of one report, which all put the day and the month in the same order.

    The day comes first, unless that gives an impossible date or only the other order gives `day`.

    Args:
        day: The day that the report should be about.
        zone: The time zone of a timestamp that states none.

    Raises:
        UnreadableReportError: A date is in an unknown format.
    """
    readings = []
    for month_first in (False, True):
        reading = {}
        for text in dict.fromkeys(texts):
            if moment := _parse_timestamp(text, zone, month_first):
                reading[text] = moment
        unreadable = [text for text in texts if text not in reading]
        if not unreadable:
            readings.append(reading)
    if not readings:
        raise UnreadableReportError(f"La date « {unreadable[0]} » de ce relevé est illisible.")
    for rank, reading in enumerate(readings):
        if any(moment.date() == day for moment in reading.values()):
            return ParsedTimestamps(reading, is_month_assumed_first=rank > 0)
    return ParsedTimestamps(readings[0])


def _parse_timestamp(text: str, zone: tzinfo, month_first: bool) -> datetime | None:
    if (match := _match_timestamp(text)) is None:
        return None
    hour = int(match["hour"])
    if match["half"] and hour <= 12:
        hour %= 12
        if match["half"].lower() == "p":
            hour += 12
    with suppress(ValueError):
        day = _parse_day(match["day"], month_first)
        moment = datetime.combine(day, time(hour, int(match["minute"]), int(match["second"] or 0)))
        if match["offset"]:
            return datetime.fromisoformat(moment.isoformat() + match["offset"].upper()).astimezone(zone)
        return moment.replace(tzinfo=zone)
    return None


def _parse_day(text: str, month_first: bool) -> date:
    """Parse « 29/01/27 », « 1/29/2027 », « 2027-01-29 », « Jan 29, 2027 » or « 29 janv. 2027 »."""
    numbers = [int(number) for number in re.findall(r"\d{1,4}", text)]
    words = normalize_for_search(text).split()
    # The last name wins, because « mardi » begins like « mars ».
    months = [rank for word in words for rank, name in enumerate(MONTH_PREFIXES, 1) if re.match(name, word)]
    if months:
        day, year = numbers
        month = months[-1]
    elif numbers[0] > 31:
        year, month, day = numbers
    elif month_first:
        month, day, year = numbers
    else:
        day, month, year = numbers
    if year < 100:
        year += 2000
    if not 2000 <= year < 2100:
        raise ValueError(text)
    return date(year, month, day)


def get_connections(
    report: ConnectionReport, moments: dict[str, datetime], default_start: datetime
) -> dict[ReportLine, Connection]:
    """Place each line of a report in time, leaving out the time spent in the waiting room.

    A line without times lies somewhere within the meeting, which lasts at least as long as the longest line.

    Args:
        moments: Those that parse_timestamps() gives for the timestamps of the report.
        default_start: When the meeting is assumed to start if the report gives no time at all.

    Raises:
        UnreadableReportError: A connection ends before it starts.
    """
    lines = [line for line in report.lines if not line.in_waiting_room]
    max_duration = timedelta(minutes=max((line.minutes or 0 for line in lines), default=0))
    meeting_start = min(moments.values(), default=default_start)
    meeting_end = max([meeting_start + max_duration, *moments.values()])
    connections = {}
    for line in lines:
        start, *ends = [moments[text] for text in line.timestamps] or [meeting_start, meeting_end]
        duration = ends[0] - start if line.minutes is None else timedelta(minutes=line.minutes)
        end = ends[0] if ends else start + duration
        if end < start:
            raise UnreadableReportError(f"Ligne {line.number} : l’heure de départ précède l’heure d’arrivée.")
        connections[line] = Connection(start, end, duration)
    return connections
