"""The length of text fields: what is too long is refused with a message, and never cut."""

from collections.abc import Callable, Sequence
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.core.validators import MaxLengthValidator
from django.db import models

#: A value longer than twice its maximum length plus this many characters is rejected without being cleaned.
EXTRA_LENGTH_ALLOWANCE = 2000


def validate_raw_length(value: object, max_length: int | None) -> None:
    """Raise ValidationError for a value so long that cleaning it could not make it fit."""
    if max_length and isinstance(value, str) and len(value) > 2 * max_length + EXTRA_LENGTH_ALLOWANCE:
        MaxLengthValidator(max_length)(value)


def validate_indexed_url(url: str) -> None:
    """Raise ValidationError for a URL whose accents make it too large for a unique index of PostgreSQL."""
    if len(url.encode()) > 2600:
        raise ValidationError("Cette adresse est trop longue.")


class CleanedField(models.CharField):
    """A CharField that cleans its value before validation, so that "123 456 789" fits in nine characters.

    The form field has no `max_length`, because it would count the spaces.

    Args:
        cleaner: Returns the cleaned text, or None if it is blank. It raises ValueError with a French message.
    """

    def __init__(self, *args: Any, cleaner: Callable[[str], str | None] = str, **options: Any) -> None:
        super().__init__(*args, **options)
        self.cleaner = cleaner

    def deconstruct(self) -> tuple[str, str, Sequence[Any], dict[str, Any]]:
        """Appear as a plain CharField in migrations."""
        name, _, args, options = super().deconstruct()
        return name, "django.db.models.CharField", args, options

    def formfield(self, *args: Any, **options: Any) -> forms.Field | None:
        return super().formfield(*args, **{"max_length": None} | options)

    def clean(self, value: str | None, instance: models.Model | None) -> str | None:
        validate_raw_length(value, self.max_length)
        try:
            cleaned = self.cleaner(value) if value else value
        except ValueError as error:
            raise ValidationError(str(error)) from None
        return super().clean(cleaned or self.get_default(), instance)
