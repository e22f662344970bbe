"""Form fields shared by the back-office actions on groups and roles."""

from datetime import date, timedelta

from cms.backoffice.fields import DatePickerField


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
