"""French filters for dates, times, plurals and elision (cms/core/french.py), loaded in every template."""

import datetime
from collections.abc import Sized
from decimal import Decimal

from django import template
from django.template import defaultfilters

from cms.core.french import (
    agree,
    elide,
    format_since,
    format_start_date,
    format_time_zone,
    format_time_zone_note,
    french_date,
    french_time,
)

register = template.Library()


@register.filter(expects_localtime=True, is_safe=False)
def date(value: datetime.date | datetime.time | str | None, form: str | None = None) -> str:
    """Replace Django's `date` filter with one that writes « 1er » and « 18 h 30 »."""
    if form and isinstance(value, datetime.date):
        return french_date(value, form)
    return defaultfilters.date(value, form)


@register.filter(expects_localtime=True, is_safe=False)
def hour(value):
    """Format a time the French way: « 18 h », « 18 h 30 »."""
    return french_time(value)


@register.filter(expects_localtime=True, is_safe=False)
def deadline(value: datetime.datetime) -> str:
    """Format the end of a period: « mardi 5 janvier, 18 h ». At 0:00, it is « mardi 5 janvier à minuit »."""
    if value.time() == datetime.time():
        return f"{french_date(value - datetime.timedelta(days=1), 'l j F')} à minuit"
    return f"{french_date(value, 'l j F')}, {french_time(value)}"


@register.filter
def pluralize(value: float | Decimal | Sized | None, endings: str = "s") -> str:
    """Replace Django's `pluralize` filter, which takes 0 for a plural: « 0 membre », « 2 membres ».

    Args:
        value: A number, or a collection to count.
        endings: The plural ending, or the singular and plural ones separated by a comma ("t,sent").
    """
    singular, _, plural = endings.rpartition(",")
    return agree(len(value) if isinstance(value, Sized) else value or 0, singular, plural)


@register.filter("elide")
def elide_filter(name: object, word: str) -> str:
    """Put a word before a name: `près {{ town|elide:"de" }}` gives « près d’Albi », « près du Vigan »."""
    return elide(word, name)


register.filter("since", format_start_date)
register.filter("since_when", format_since)
register.filter("time_zone_note", format_time_zone_note)
register.simple_tag(format_time_zone, name="time_zone_name")
