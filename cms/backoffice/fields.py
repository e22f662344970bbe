"""Form fields, widgets, panels and date validators of the back office."""

from datetime import date, datetime, timedelta
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.forms.renderers import TemplatesSetting
from wagtail.admin.panels import FieldPanel
from wagtail.admin.widgets import AdminDateInput

# The range of plausible dates. It rejects typos such as the year 0206 or 20261, and dates so extreme that
# subtracting a day or adding a year would overflow in Python.

MIN_PLAUSIBLE_DATE = date(1901, 1, 1)
MAX_PLAUSIBLE_DATE = date(2200, 12, 31)
IMPLAUSIBLE_DATE_MESSAGE = "Indiquez une date entre 1901 et 2200."


def validate_plausible_date(day: date) -> None:
    """Raise ValidationError unless the date is between 1901 and 2200."""
    if not MIN_PLAUSIBLE_DATE <= day <= MAX_PLAUSIBLE_DATE:
        raise ValidationError(IMPLAUSIBLE_DATE_MESSAGE, code="implausible_date")


def validate_plausible_datetime(moment: datetime) -> None:
    """Raise ValidationError unless the datetime is between 1901 and 2200."""
    validate_plausible_date(moment.date())


class DateTimeField(forms.DateTimeField):
    """Datetime field that requires a plausible year: PostgreSQL accepts years that Python cannot load."""

    default_validators = (validate_plausible_datetime,)


class DateField(forms.DateField):
    """Date field that requires a plausible year. Use it for every date in a form or a query string."""

    default_validators = (validate_plausible_date,)


class DatePickerField(DateField):
    """`DateField` with Wagtail's date picker, for back-office forms."""

    widget = AdminDateInput

    def __init__(self, label, **options):
        super().__init__(label=label, **options)


class LastDayField(DatePickerField):
    """A field that shows and asks for the last day included, while its value is an exclusive end date.

    The initial and cleaned values are both the day after the one on the screen, like `Dated.end_on`.
    """

    def prepare_value(self, value):
        # A submitted value is a string, which is redisplayed as typed.
        return value - timedelta(days=1) if isinstance(value, date) else value

    def clean(self, value):
        last_day = super().clean(value)
        return last_day + timedelta(days=1) if last_day else None

    def has_changed(self, initial: date | None, data: str | None) -> bool:
        return super().has_changed(self.prepare_value(initial), data)


class LastDayPanel(FieldPanel):
    """Panel for the exclusive end of a period, which shows and asks for the last day included."""

    def __init__(self, field_name: str = "end_on", **kwargs: Any) -> None:
        super().__init__(field_name, **{"heading": "Jusqu’au (inclus)"} | kwargs)

    def get_form_options(self) -> dict[str, Any]:
        return super().get_form_options() | {"field_classes": {self.field_name: LastDayField}}


def parse_plausible_date(text: str) -> date | None:
    """Parse an ISO 8601 date, or return None if it is invalid or its year is implausible."""
    try:
        day = date.fromisoformat(text)
    except ValueError:
        return None
    return day if MIN_PLAUSIBLE_DATE <= day <= MAX_PLAUSIBLE_DATE else None


class NativeDateField(DateField):
    """`DateField` with the browser's own date picker, which works on the site as in the back office."""

    def __init__(self, label: str, **options: Any) -> None:
        options["widget"] = forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d")
        super().__init__(label=label, input_formats=["%Y-%m-%d", "%d/%m/%Y"], **options)


class NativeLastDayField(LastDayField, NativeDateField):
    """`LastDayField` with the browser's own date picker."""


class SearchableCheckboxSelect(forms.CheckboxSelectMultiple):
    """Checkboxes for a long list of choices, with a search box (static/cms/backoffice/long-choice.js).

    The selected choices are listed first.
    """

    template_name = "cms/backoffice/long_choice.html"

    class Media:
        css = {"all": ("cms/backoffice/long-choice.css",)}
        js = (forms.Script("cms/backoffice/long-choice.js", defer=True),)

    def optgroups(self, name, value, attrs=None):
        groups = super().optgroups(name, value, attrs)
        return sorted(groups, key=lambda group: not any(option["selected"] for option in group[1]))

    def render(self, name, value, attrs=None, renderer=None):
        """Render with the project's template settings: the default renderer only searches app folders."""
        return super().render(name, value, attrs, TemplatesSetting())
