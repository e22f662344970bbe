"""The record a video conference gives of who was connected, read for the people of a session."""

from collections import Counter, defaultdict
from dataclasses import dataclass

from association.people.models import PersonEmail
from cms.backoffice.errors import Refusal
from cms.backoffice.imports.bounded_reading import WHILE_ONE_WAITS
from cms.backoffice.imports.checking import MAX_BYTES, SMALL_TEXT, check_file
from cms.backoffice.imports.columns import folded
from cms.backoffice.imports.reading import read_table
from training.registration.rules.connection_durations import minutes_connected, minutes_in, moment_in

#: What the headings of a platform hold, in the languages they come in.
ADDRESS = ("mail", "courriel", "messagerie")
NAME = ("nom", "name", "participant")
LENGTH = ("minutes", "duree", "duration")
ARRIVAL = ("join", "premiere", "arrivee", "entree", "heure de connexion", "debut", "start")
#: Five hundred people, each connected ten times.
MOST_LINES = 5_000


@dataclass(frozen=True)
class ConnectionLog:
    """minutes: {registration: how long}. strangers: the names of those who were not recognised. unsure: the
    registrations connected several times, nobody knows when: their longest connection alone counts."""

    minutes: dict
    strangers: list
    unsure: list


def read_log(file, registrations):
    """Read an uploaded record for some registrations. Returns a ConnectionLog.

    Somebody is known by their address, else by their name. Of two devices at once, the time counts once.
    Raises Refusal for a file that cannot be read, is too long, or is without a column of durations.
    """
    content = file.read(MAX_BYTES + 1)
    checked = check_file(file.name, content)
    if checked.kind == "xlsx" and not checked.is_small:
        raise Refusal("Ce classeur est trop grand pour un relevé\u00a0: enregistrez sa feuille en .csv.")
    table = read_table(checked.kind, content, room=WHILE_ONE_WAITS, most_text=len(content) + SMALL_TEXT)
    if len(table.lines) > MOST_LINES:
        raise Refusal("Ce fichier est trop long pour le relevé d’une demi-journée.")
    length = _heading(table, LENGTH)
    if length is None:
        raise Refusal(
            "Aucune colonne ne donne la durée de connexion. Si le fichier commence par un résumé, supprimez "
            "les lignes au-dessus des titres."
        )
    address, name, arrival = (_heading(table, words) for words in (ADDRESS, NAME, ARRIVAL))
    by_address, by_name = _people(registrations)
    connections, strangers = defaultdict(list), []
    for line in table.lines:
        lasted = minutes_in(line.cells[length])
        if lasted is None:
            continue
        whom = line.cells.get(name, "")
        found = by_address.get(line.cells.get(address, "").lower()) or by_name.get(_words(whom))
        if found:
            connections[found].append((moment_in(line.cells.get(arrival, "")), lasted))
        elif whom:
            strangers.append(whom)
    unsure = [one for one, made in connections.items() if len(made) > 1 and not all(at for at, _ in made)]
    minutes = {
        one: minutes_connected(made) if all(at for at, _ in made) else max(lasted for _, lasted in made)
        for one, made in connections.items()
    }
    return ConnectionLog(minutes, list(dict.fromkeys(strangers)), unsure)


def _heading(table, words):
    return next((one for one in table.headings if any(word in folded(one) for word in words)), None)


def _people(registrations):
    """({address: registration}, {words of the name: registration}); shared ones are left out."""
    people = {row.person_id: row for row in registrations}
    addresses = PersonEmail.objects.trusted().filter(person__in=people).values_list("address", "person")
    by_name = defaultdict(list)
    for row in registrations:
        by_name[_words(f"{row.person.first_name} {row.person.last_name}")].append(row)
    alone = {words: rows[0] for words, rows in by_name.items() if len(rows) == 1}
    holders = Counter(address.lower() for address, _ in addresses)
    return {
        address.lower(): people[key] for address, key in addresses if holders[address.lower()] == 1
    }, alone


def _words(name):
    """The words of a name, in any order: platforms write the family name first, or last."""
    return frozenset(folded(name).split())
