"""The parts that the sentences of several involvements share."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import TYPE_CHECKING

from django.db.models import Model
from django.urls import reverse
from django.utils.html import format_html, format_html_join
from django.utils.text import capfirst

from association.involvements.registry import Action, Reading
from cms.backoffice.display import link_to_record
from cms.core.dated import today
from cms.core.french import format_since, french_date

if TYPE_CHECKING:
    from cms.backoffice.transitions import TransitionView


def add_parties(text: str, reading: Reading, *parties: Model | None) -> str:
    """Follow a text with a link to each person or organisation, except the record on which it is read."""
    others = [party for party in parties if party is not None and party != reading.record]
    links = format_html_join(", ", "{}", ([link_to_record(party)] for party in others))
    return format_html("{} – {}", text, links) if others else text


def describe_period(start_on: date, last_day: date | None) -> str:
    """Return « Depuis le… », « À partir du… » or « Du… au… »: only the first reads as under way."""
    if last_day and not start_on <= today() <= last_day:
        return f"Du {french_date(start_on)} au {french_date(last_day)}"
    if start_on > today():
        return f"À partir du {french_date(start_on)}"
    since = capfirst(format_since(start_on))
    return f"{since}, jusqu’au {french_date(last_day)}" if last_day else since


def offer_transitions(
    namespace: str, row: Model, views: Iterable[type[TransitionView]], reading: Reading
) -> list[Action]:
    """Return the actions, among these views of the viewset `namespace`, that the user may do to a row."""
    return [
        Action(view.label, reverse(f"{namespace}:{view.slug}", args=[row.pk]))
        for view in views
        if view.is_available(reading.user, row)
    ]
