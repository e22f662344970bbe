"""Formatting of values for back-office lists and detail pages."""

import datetime
import re
from collections.abc import Callable, Collection, Iterable, Sequence
from decimal import Decimal
from enum import StrEnum
from functools import cache
from operator import attrgetter
from typing import Any
from urllib.parse import quote

from django.db.models import Manager, Model, QuerySet
from django.urls import reverse
from django.utils.html import format_html, format_html_join
from django.utils.safestring import mark_safe
from wagtail.admin.ui.tables import Column, NumberColumn

from cms.backoffice.link_permissions import can_view_model
from cms.core.french import euros, french_date
from cms.core.typed_links import format_dialled_number
from cms.documents.cell_text import format_cell, to_site_timezone

#: A count, an amount, a share or « 12 / 20 », as this project writes them. A year or a SIRET does not match.
NUMBER_PATTERN = re.compile(r"[-−+]?(0|[1-9]\d{0,2})([\u00a0\u202f]\d{3})*(,\d+)?(\s[€%h]|\s/\s\d+)?")


def find_number_columns(rows: Iterable[Sequence[object]]) -> set[int]:
    """Return the positions of the columns to align right: those where most filled cells are numbers.

    The first column names the row, and is never one of them.
    """
    return {
        position
        for position, cells in enumerate(zip(*rows, strict=False))
        if position and _is_mostly_numbers([cell for cell in cells if cell not in (None, "", "—")])
    }


def _is_mostly_numbers(cells: Sequence[object]) -> bool:
    return 2 * sum(map(_is_number, cells)) > len(cells)


def _is_number(cell: object) -> bool:
    if isinstance(cell, str):
        return bool(NUMBER_PATTERN.fullmatch(re.sub("<[^>]*>", "", cell) if cell.startswith("<a ") else cell))
    return isinstance(cell, int | float | Decimal) and not isinstance(cell, bool)


def display_value(value: object) -> str:
    """Format a value as text or safe HTML for a detail page.

    Dates, decimals and booleans follow French usage. Records and URLs become links. The items of a collection
    are joined with commas.
    """
    if isinstance(value, bool):
        return "Oui" if value else "Non"
    if isinstance(value, datetime.datetime):
        return french_date(value, "j F Y à H:i")
    if isinstance(value, datetime.date):
        return french_date(value)
    if isinstance(value, (float, Decimal)):
        return str(value).replace(".", ",")
    if isinstance(value, Model):
        return link_to_record(value)
    if isinstance(value, (Manager, QuerySet, list, tuple)):
        items = value.all() if isinstance(value, Manager) else value
        return format_html_join(", ", "{}", ((display_value(item),) for item in items))
    return _format_text(value)


def _format_text(value: object) -> str:
    # Safe HTML, such as the output of format_html(), is returned unchanged.
    if hasattr(value, "__html__"):
        return value
    text = str(value)
    if text.startswith(("https://", "http://")):
        return format_html('<a href="{}" rel="noreferrer">{}</a>', text, text.split("//", 1)[1].rstrip("/"))
    return format_html_join(mark_safe("<br>"), "{}", ((line,) for line in text.splitlines()))


#: The URL name of each model's detail page. Viewsets add their entry when they are registered.
detail_url_names: dict[type[Model], str] = {}


def link_to_record(record: Model, label: str | None = None) -> str:
    """Return a link to a record's detail page, or only the label if there is none the user can open."""
    label = label or str(record)
    url_name = detail_url_names.get(type(record))
    if url_name is None or not can_view_model(type(record)):
        return label
    return link(label, _get_detail_url_pattern(url_name).format(quote(str(record.pk))))


@cache
def _get_detail_url_pattern(url_name: str) -> str:
    """Return a detail URL with "{}" for the key. Reversing it for each of hundreds of cells is slow."""
    return reverse(url_name, args=[0]).replace("/0/", "/{}/")


def link(label: str, url: str) -> str:
    """Return an HTML link, without checking permissions."""
    return format_html('<a href="{}">{}</a>', url, label)


def mailto(email: str | None) -> str:
    """Return a `mailto:` link, or "" if the e-mail address is empty."""
    return format_html('<a href="mailto:{}">{}</a>', email, email) if email else ""


def phone_link(number: str | None) -> str:
    """Return a `tel:` link that is never wrapped, or "" if the number is empty."""
    if not number:
        return ""
    return link(number.replace(" ", "\u00a0"), f"tel:{format_dialled_number(number)}")


class Tone(StrEnum):
    """The meaning of a status, which gives it its colour."""

    #: Grey: a draft, or something that is over and asks for nothing (ended, withdrawn, cancelled).
    NEUTRAL = "neutral"
    #: Blue: planned or under way.
    INFO = "info"
    #: Green: in force, done or paid.
    SUCCESS = "success"
    #: Amber: somebody has to act (to pay, to sign, to decide).
    WARNING = "warning"
    #: Red: late, failed or rejected.
    DANGER = "danger"


def status_tag(label: object, tone: Tone) -> str:
    """Return the HTML of a status in the colour of its meaning."""
    return format_html('<span class="w-status w-status--{}">{}</span>', tone, label)


def tone_by(attribute: str, **values: Collection[object]) -> Callable[[Any], Tone]:
    """Return a function that gives the tone of a record from one of its attributes. The default is neutral.

    Example: `tone_by("state", success=[State.PAID], danger=[State.LATE])`.
    """
    tones = {value: Tone(name) for name, listed in values.items() for value in listed}
    return lambda record: tones.get(attrgetter(attribute)(record), Tone.NEUTRAL)


class StatusColumn(Column):
    """Column that shows a status. `tone` is a function of the record, usually made by `tone_by()`."""

    def __init__(self, *args: Any, tone: Callable[[Any], Tone], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.get_tone = tone


class FormattedColumn(Column):
    """Column that shows `formatter(value)`, but exports the value itself, such as a date or a number."""

    def __init__(self, *args: Any, formatter: Callable[[Any], str], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.formatter = formatter

    def get_raw_value(self, instance: Model) -> Any:
        return super().get_value(instance)

    def get_value(self, instance: Model) -> str:
        value = self.get_raw_value(instance)
        return "" if value in (None, "") else self.formatter(value)


class AbsoluteDateColumn(FormattedColumn):
    """Column that shows a date as DD/MM/YYYY, whereas Wagtail's DateColumn shows "8 years ago"."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, formatter=format_cell, **kwargs)

    def get_raw_value(self, instance: Model) -> datetime.date | None:
        value = super().get_raw_value(instance)
        return to_site_timezone(value).date() if isinstance(value, datetime.datetime) else value or None


class EuroColumn(FormattedColumn, NumberColumn):
    """Column that shows an amount in euros."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, formatter=euros, **kwargs)
