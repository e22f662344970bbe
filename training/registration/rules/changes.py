"""French descriptions of what changed in a session since a participant was last notified.

The snapshots compared come from get_session_snapshot() in services/notifications.py. A key that is missing
from the earlier snapshot counts as unchanged.
"""

from collections.abc import Callable, Iterable, Sequence
from datetime import date, datetime, time
from decimal import Decimal

from cms.core.french import euros, format_hours, format_list, french_date, french_time

#: The dates, the place, the link, and the price that staff corrected for this one person.
ALWAYS_ANNOUNCED = ("half_days", "where", "modality", "link", "price")


def describe_session_changes(before: dict, now: dict) -> list[str]:
    """Return one sentence per difference between two snapshots: « Prix : 390,00 €, au lieu de 320,00 €. »."""
    sentences = [
        describe(before[name], now[name])
        for name, describe in CHANGE_DESCRIBERS.items()
        if name in before and before[name] != now[name]
    ]
    return [sentence for sentence in sentences if sentence]


def describe_workshop_changes(before: dict, now: dict, chosen: dict[str, str]) -> list[str]:
    """Return one sentence per chosen workshop whose hours, room or speakers are new.

    Args:
        chosen: The labels of the person's options, by ID.
    """
    known = before.get("workshops", {})
    sentences = []
    for pk, details in now["workshops"].items():
        if before and pk in chosen and details != known.get(pk):
            ending = f", au lieu de {known[pk]}." if pk in known else "."
            sentences.append(f"« {chosen[pk]} » : {details}{ending}")
    return sentences


def must_be_announced(before: dict, now: dict, chosen: Iterable[str] = ()) -> bool:
    """Return whether a person is told of the changes even if staff do not ask for it.

    Args:
        chosen: The IDs of the person's options. The hours and room of these workshops count too.
    """
    essentials = {name: value for name, value in before.items() if name in ALWAYS_ANNOUNCED}
    if describe_session_changes(essentials, now):
        return True
    schedules = now["workshop_schedules"]
    known = before.get("workshop_schedules", schedules)
    return any(known.get(pk) != schedules.get(pk) for pk in chosen)


def format_session_days(half_days: Iterable[Sequence[str]]) -> str:
    """Format half-days as whole days, such as « jeudi 28 janvier 2027, de 9 h à 17 h ».

    Args:
        half_days: [day, start, end] in ISO 8601, followed by the place if the session has several places.
    """
    days: dict[tuple[str, ...], tuple[str, str]] = {}
    for day, start, end, *place in sorted(map(tuple, half_days)):
        first, last = days.get((day, *place), (start, end))
        days[day, *place] = (first, max(last, end))
    labels = []
    for (day, *place), (start, end) in days.items():
        full_date = french_date(date.fromisoformat(day), "l j F Y")
        label = f"{full_date}, de {_format_time(day, start)} à {_format_time(day, end)}"
        for place_name in place:
            label += f" ({place_name})"
        labels.append(label)
    return format_list(labels or ["à fixer"])


def _format_time(day: str, hour: str) -> str:
    return french_time(datetime.combine(date.fromisoformat(day), time.fromisoformat(hour)))


def _format_hours(number: str) -> str:
    return format_hours(Decimal(number))


def _format_price(amount: str) -> str:
    return euros(Decimal(amount)) if Decimal(amount) else "gratuit"


def _make_describer(label: str, format_value: Callable[..., str] = str) -> Callable[..., str]:
    """Build a function that describes a change (« Où : Albi, au lieu de Rodez. »).

    That function returns an empty string if both values are displayed identically.
    """

    def describe(before: object, now: object) -> str:
        same = format_value(before) == format_value(now)
        return "" if same else f"{label} : {format_value(now)}, au lieu de {format_value(before)}."

    return describe


def _describe_link_change(old_links: list[str], new_links: list[str]) -> str:
    if not new_links:
        return "Le lien de la visioconférence n’est plus valable."
    if old_links:
        return "Le nouveau lien de la visioconférence est sur votre page d’inscription."
    return "Le lien de la visioconférence est sur votre page d’inscription."


def _describe_publication_change(was_online: bool, is_online: bool) -> str:
    if is_online:
        return "La formation est de nouveau sur le site."
    return (
        "La formation n’est plus sur le site. Votre inscription n’est pas annulée : nous vous "
        "écrirons si la session n’a pas lieu."
    )


CHANGE_DESCRIBERS: dict[str, Callable[..., str]] = {
    "half_days": _make_describer("Dates", format_session_days),
    "where": _make_describer("Lieu"),
    "modality": _make_describer("Modalité"),
    "link": _describe_link_change,
    "price": _make_describer("Prix", _format_price),
    "session_hours": _make_describer("Durée", _format_hours),
    "online": _describe_publication_change,
}
