"""The parts that the sentences of several involvements share."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import TYPE_CHECKING

from django.db.models import Model
from django.urls import reverse
from django.utils.html import format_html, format_html_join
from django.utils.text import Truncator, capfirst

from association.involvements.registry import Action, Reading
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.core.dated import today
from cms.core.french import UNKNOWN_DATE, format_since, format_start_date, french_date

if TYPE_CHECKING:
    from cms.backoffice.transitions import TransitionView

MAX_ITEM_LENGTH = 50


def join_parts(*parts: object, separator: str = " · ") -> str:
    """Join as HTML the texts that are not empty."""
    return format_html_join(separator, "{}", ([part] for part in parts if part))


def add_parties(text: str, reading: Reading, *parties: Model | None) -> str:
    """Follow a text with a link to each person or organisation, except the record on which it is read."""
    links = [link_to_record(party) for party in parties if party is not None and party != reading.record]
    return format_html("{} – {}", text, join_parts(*links, separator=", ")) if links else text


def describe_period(start_on: date, last_day: date | None) -> str:
    """Return « Depuis le… », « À partir du… » or « Du… au… »: only the first reads as under way."""
    if start_on > today():
        start = french_date(start_on)
        return f"Du {start} au {french_date(last_day)}" if last_day else f"À partir du {start}"
    since = capfirst(format_since(start_on))
    if not last_day:
        return since
    end = french_date(last_day)
    if last_day >= today():
        return f"{since}, jusqu’au {end}"
    if start_on == UNKNOWN_DATE:
        return f"Jusqu’au {end}"
    start = format_start_date(start_on)
    return f"De {start} jusqu’au {end}" if start.isdigit() else f"Du {start} au {end}"


def tag_if_upcoming(start_on: date) -> str:
    """Return the status « À venir » for a row that has not started, or else ""."""
    return status_tag("À venir", Tone.INFO) if start_on > today() else ""


def shorten(text: str) -> str:
    """Cut a user's text to the few words that fit an item of the five lines."""
    return Truncator(text).chars(MAX_ITEM_LENGTH)


def offer_transitions(
    namespace: str, row: Model, views: Iterable[type[TransitionView]], reading: Reading
) -> list[Action]:
    """Return the actions, among these views of the viewset `namespace`, that the user may do to a row."""
    return [
        Action(view.label, reverse(f"{namespace}:{view.slug}", args=[row.pk]))
        for view in views
        if view.is_available(reading.user, row)
    ]
