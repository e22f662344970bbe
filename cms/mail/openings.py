"""The e-mails that the network may open with its own words. Apps register theirs in email_openings.py."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.core.exceptions import ValidationError
from django.template.defaultfilters import linebreaks_filter, urlize

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

#: The invented recipient of the previews.
SAMPLE_NAME = "Dr Camille Exemple"
SAMPLE_ORGANISATION = "Clinique Exemple"
MERGE_FIELD_PATTERN = re.compile(r"\{[^{}]{1,40}\}")


@dataclass(frozen=True)
class EmailOpening:
    """A text that follows the greeting of an automatic e-mail.

    Attributes:
        name: The field of NetworkSettings that holds the text, and the template variable that shows it.
        permission: The permission of those who send the e-mail, and so may change the text.
        templates: The e-mails that the preview shows.
        get_sample_context: Returns an invented context for these templates, without any stored record.
    """

    name: str
    permission: str
    templates: tuple[str, ...]
    get_sample_context: Callable[[], Mapping[str, object]]


registry: dict[str, EmailOpening] = {}


def register(opening: EmailOpening) -> None:
    registry[opening.name] = opening


def get_editable_openings(user: User) -> list[str]:
    """Return the names of the openings that a user may change. A module that is off has none."""
    return [name for name, opening in registry.items() if user.has_perm(opening.permission)]


def can_edit_openings(user: User) -> bool:
    return bool(get_editable_openings(user))


def validate_opening(text: str) -> None:
    """Raise ValidationError if a text repeats the greeting, or has a merge field, which nothing fills in."""
    if text.casefold().startswith("bonjour"):
        raise ValidationError("Retirez « Bonjour » : l’e-mail commence déjà par saluer son destinataire.")
    field = MERGE_FIELD_PATTERN.search(text)
    if field:
        raise ValidationError(f"Retirez « {field[0]} » : ce texte est le même pour tous les destinataires.")


def format_opening(text: str) -> str:
    """Return plain text as HTML paragraphs, with its URLs as links."""
    return linebreaks_filter(urlize(text)) if text else ""
