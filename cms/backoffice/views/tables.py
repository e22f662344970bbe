"""The table of a list. Its rows are built in Python, because a template for each cell is ten times slower."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from copy import copy
from datetime import date, datetime
from decimal import Decimal
from functools import cached_property
from html import unescape
from typing import Any

from django.contrib.humanize.templatetags.humanize import intcomma
from django.db.models import Model
from django.utils.formats import localize
from django.utils.html import escape, strip_tags
from django.utils.safestring import SafeString, mark_safe
from wagtail.admin.ui.tables import BooleanColumn, Column, DateColumn, NumberColumn, Table
from wagtail.admin.widgets.button import Button

from cms.backoffice.display import FormattedColumn, StatusColumn, find_number_columns, status_tag
from cms.documents.cell_text import format_cell, to_site_timezone

#: A longer text may be cut to keep its row on one line. It is then repeated in a tooltip.
MAX_UNCUT_LENGTH = 24


class ExportColumn(Column):
    """A column of the export that the user added to the list. It is formatted as in a CSV file."""


class RecordTable(Table):
    """Table whose rows have a checkbox, a link in their first column and a menu of actions."""

    template_name = "cms/backoffice/lists/table.html"
    classname = "listing bo-list"

    def __init__(
        self,
        *args: Any,
        get_url: Callable[[Model], str],
        get_buttons: Callable[[Model], list[Button]],
        **kwargs: Any,
    ) -> None:
        super().__init__(*args, **kwargs)
        self.get_url = get_url
        self.get_buttons = get_buttons

    @cached_property
    def values(self) -> list[list[object]]:
        """The value of each column, for each record."""
        return [[column.get_value(record) for column in self.columns.values()] for record in self.data]

    @cached_property
    def aligned_columns(self) -> list[Column]:
        """Copies of the columns, in which those that hold numbers have the class that aligns them right."""
        columns = [copy(column) for column in self.columns.values()]
        for position in find_number_columns(self.values):
            columns[position].classname = f"{columns[position].classname or ''} bo-number"
        return columns

    @property
    def headers(self) -> list[Column.Header]:
        return [Column.Header(column) for column in self.aligned_columns]

    def render_rows(self) -> SafeString:
        rows = map(self._render_row, self.data, self.values, strict=True)
        return mark_safe("".join(rows))  # noqa: S308 (every value is escaped)

    def export_rows(self) -> Iterator[list]:
        """Yield the cells of each row for a spreadsheet: numbers and dates as such, the rest as text."""
        for record in self.data:
            yield [_get_export_value(column, record) for column in self.columns.values()]

    def _render_row(self, record: Model, values: list[object]) -> str:
        name = _format_value(_remove_markup(values[0])).strip() or str(record)
        label = escape(name)
        checkbox = (
            f'<td class="bo-list-check"><input type="checkbox" name="selected" value="{escape(record.pk)}" '
            f'form="list-selection" aria-label="Sélectionner « {label} »"></td>'
        )
        link = f'<a href="{escape(self.get_url(record))}">{label}</a>'
        cells = [
            checkbox,
            f'<td class="title">{_make_cuttable(link, name)}</td>',
            *(
                f'<td class="{column.classname or ""}">{_render_value(column, record, value)}</td>'
                for column, value in zip(self.aligned_columns[1:], values[1:], strict=True)
            ),
            f'<td class="bo-list-menu">{_render_menu(self.get_buttons(record), label)}</td>',
        ]
        return f"<tr>{''.join(cells)}</tr>\n"


def _get_export_value(column: Column, record: Model) -> object:
    if isinstance(column, FormattedColumn):
        return column.get_raw_value(record)
    return _remove_markup(column.get_value(record))


def _render_value(column: Column, record: Model, value: Any) -> str:
    """Return the HTML content of a cell."""
    if isinstance(column, BooleanColumn):
        icon = "check" if value else "cross"
        colour = "positive-100" if value else "text-error"
        label = "Oui" if value else "Non"
        return f'{_render_icon(icon, f"default w-text-{colour}")}<span class="w-sr-only">{label}</span>'
    if value is None or value == "":
        return ""
    if isinstance(column, StatusColumn):
        return status_tag(value, column.get_tone(record))
    if isinstance(column, NumberColumn):
        return escape(intcomma(value))
    if hasattr(value, "__html__"):
        return value
    text = format_cell(value) if isinstance(column, (ExportColumn, DateColumn)) else _format_value(value)
    return _make_cuttable(escape(text), text)


def _format_value(value: object) -> str:
    """Return a value as a template would show it, except that integers, such as years, have no separator."""
    if isinstance(value, (date, float, Decimal)):
        return str(localize(to_site_timezone(value) if isinstance(value, datetime) else value))
    return "" if value is None else str(value)


def _remove_markup(value: Any) -> object:
    if hasattr(value, "__html__"):
        return unescape(strip_tags(value.replace("<br>", " ")))
    return value if value is None or isinstance(value, (int, float, Decimal, date)) else format_cell(value)


def _make_cuttable(html: str, text: str) -> str:
    if len(text) <= MAX_UNCUT_LENGTH:
        return html
    return f'<span class="bo-list-long" title="{escape(text)}">{html}</span>'


def _render_icon(name: str | None, classname: str = "") -> str:
    return f'<svg class="icon {classname}" aria-hidden="true"><use href="#icon-{name}"></use></svg>'


def _render_menu(buttons: list[Button], escaped_name: str) -> str:
    """Return the markup of Wagtail's drop-down menu (wagtailadmin/shared/dropdown/dropdown.html)."""
    links = "".join(
        f'<a href="{escape(button.url)}">{_render_icon(button.icon_name)}{escape(button.label)}</a>'
        for button in buttons
    )
    return (
        '<div data-controller="w-dropdown" class="w-dropdown">'
        '<button type="button" class="w-dropdown__toggle w-dropdown__toggle--icon" '
        f'data-w-dropdown-target="toggle" aria-label="Actions pour « {escaped_name} »">'
        f"{_render_icon('dots-horizontal', 'w-dropdown__toggle-icon')}</button>"
        f'<div data-w-dropdown-target="content" class="w-dropdown__content" hidden>{links}</div></div>'
    )
