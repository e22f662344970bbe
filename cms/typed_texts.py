"""Fields of forms and tables that clean what people type before they measure it."""

from functools import wraps

from django.core.exceptions import ValidationError
from django.core.validators import MaxLengthValidator
from django.db import models
from django.forms import PasswordInput

from cms.cleaners import in_one_form

#: A text is refused uncleaned beyond twice its greatest length, and so many characters more.
SPARE = 2000
#: Long enough for a sentence, short enough not to keep the hash busy.
LONGEST_PASSWORD = 128


def refuse_far_too_long(value, longest):
    """Raise ValidationError for a text that no cleaning would bring back to so many characters."""
    if longest and isinstance(value, str) and len(value) > 2 * longest + SPARE:
        MaxLengthValidator(longest)(value)


def read_in_one_form(form_field):
    """Have every text field of every form, ours and those of Wagtail and allauth, read a text in one form.

    A field that keeps the spaces around (strip=False: a password) is left as it was typed. form_field: the
    class they all come from, Django's CharField.
    """
    to_python = form_field.to_python

    @wraps(to_python)
    def read(self, value):
        longest = self.max_length or (LONGEST_PASSWORD if isinstance(self.widget, PasswordInput) else None)
        refuse_far_too_long(value, longest)  # at once: Django would run the other validators too
        return to_python(self, in_one_form(value) if self.strip and isinstance(value, str) else value)

    form_field.to_python = read


class CleanedField(models.CharField):
    """A column whose text a function cleans first: « 123 456 789 » is a number of nine digits.

    cleaner: returns the text, or None where there is none; raises ValueError with a French message. A browser
    would cut what is too long with its spaces: the form tells it no length.
    """

    def __init__(self, *args, cleaner=None, **options):
        super().__init__(*args, **options)
        self.cleaner = cleaner

    def deconstruct(self):
        """The column of the table is an ordinary one."""
        name, _, args, options = super().deconstruct()
        return name, "django.db.models.CharField", args, options

    def formfield(self, **options):
        return super().formfield(**{"max_length": None} | options)

    def clean(self, value, instance):
        refuse_far_too_long(value, self.max_length)
        try:
            cleaned = self.cleaner(value) if value else value
        except ValueError as error:
            raise ValidationError(str(error)) from None
        return super().clean(cleaned or self.get_default(), instance)
