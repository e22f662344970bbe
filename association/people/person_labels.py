"""One-line labels that distinguish a person from their namesakes.

The labels that include a workplace need people loaded with `Person.objects.with_main_affiliation()`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from association.people.models import Person


def format_professions(person: Person) -> str:
    return ", ".join(str(profession) for profession in person.professions.all())


def prefix_if_unverified(person: Person, label: str) -> str:
    """Prefix a label with « Identité non vérifiée » if staff have not verified the person's identity."""
    return " · ".join(
        filter(None, ("Identité non vérifiée" if person.has_unverified_identity else "", label))
    )


def format_person_with_work(person: Person) -> str:
    """Return the name, professions and main organisation: « Anne Martin · Infirmier · CH d’Albi »."""
    parts = filter(None, (str(person), format_professions(person), person.main_organisation))
    return prefix_if_unverified(person, " · ".join(parts))


def format_person_with_email(person: Person) -> str:
    """Return the name, professions, main organisation and preferred e-mail address."""
    return " · ".join(filter(None, (format_person_with_work(person), person.preferred_email)))
