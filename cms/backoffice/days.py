"""Date fields that refuse impossible years, such as 0206 or 20261.

Beyond these bounds, the day before or a year later may not exist for Python at all.
"""

from datetime import date
from functools import wraps

from django import forms
from django.core.exceptions import ValidationError
from wagtail.admin.widgets import AdminDateInput

FIRST_DAY, LAST_DAY = date(1901, 1, 1), date(2200, 12, 31)
OUT_OF_REASON = "Indiquez un jour entre 1901 et 2200."


def believable(day):
    """Validator of date fields: the year must be plausible."""
    if not FIRST_DAY <= day <= LAST_DAY:
        raise ValidationError(OUT_OF_REASON, code="out_of_reason")


def believable_moment(moment):
    """The same for fields with a time."""
    believable(moment.date())


def refuse_unbelievable_moments(form_field):
    """Have every field with a time refuse such years, Wagtail's too, even in a draft: PostgreSQL keeps some
    that Python cannot read back. form_field: Django's DateTimeField.
    """
    to_python = form_field.to_python

    @wraps(to_python)
    def read(self, value):
        if moment := to_python(self, value):
            believable_moment(moment)
        return moment

    form_field.to_python = read


class DateField(forms.DateField):
    """A date typed in a form or an address. Every date field of ours uses it."""

    default_validators = (believable,)


class DayField(DateField):
    """The same in the back office, with a calendar."""

    def __init__(self, label, **options):
        super().__init__(label=label, widget=AdminDateInput, **options)


def believable_day(text):
    """The date of an ISO text; None where there is none, or its year is not plausible."""
    try:
        day = date.fromisoformat(text)
    except ValueError:
        return None
    return day if FIRST_DAY <= day <= LAST_DAY else None
