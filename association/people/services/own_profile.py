"""Changes that people make to their own profile in Mon espace."""

import re
from collections.abc import Collection
from datetime import timedelta
from typing import Any

from django.db import transaction
from django.db.models import Model
from django.utils import timezone

from association.organisations.models import Organisation
from association.people.models import Person, PersonEmail, User
from association.people.rules.rpps import clean_rpps
from association.records.names import normalize_for_search
from cms.core import audit
from cms.core.cleaners import INVALID_NAME_MESSAGE, is_invalid_name, normalize_line
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry

MAX_PROFILE_EDITS_PER_DAY = 20
SELF_EDITABLE_FIELDS = ("title", "last_name", "first_name", "gender", "phone", "palliative_care")
UNUSUAL_NAME_CHARACTER_PATTERN = re.compile(r"[^\w\s'’.-]|_")


@transaction.atomic
def edit_own_profile(
    *,
    person: Person,
    user: User,
    professions: Collection[Model] | None = None,
    specialties: Collection[Model] | None = None,
    rpps: str | None = None,
    **fields: Any,
) -> Person:
    """Apply a person's changes to their own profile.

    People whose identity is confirmed, who were named in a membership application or who represent a member
    cannot change their name or become doctor or professor, because official pages show both. Staff must
    confirm an added profession or specialty.

    Args:
        professions: The new set, or None to leave it unchanged. The same goes for `specialties`.
        rpps: Ignored if the person already has a number. Only staff may correct it.
        fields: New values for any of SELF_EDITABLE_FIELDS.

    Raises:
        BusinessRuleError: The RPPS number is invalid or belongs to another person, a name contains an
            address, the name or title may not be changed, or the daily limit of edits is reached.
    """
    person = Person.objects.locked(person)
    _check_daily_edit_limit(person)
    fields |= {name: normalize_line(fields[name]) for name in ("last_name", "first_name") if name in fields}
    new_names = [
        fields[name]
        for name in ("last_name", "first_name")
        if fields.get(name, "") not in ("", getattr(person, name))
    ]
    if any(map(is_invalid_name, new_names)):
        raise BusinessRuleError(INVALID_NAME_MESSAGE)
    number = _validate_rpps(rpps) if rpps and not person.rpps else None
    changes = {}
    previous_names = _get_comparable_names(person)
    for name in SELF_EDITABLE_FIELDS:
        if name in fields and getattr(person, name) != fields[name]:
            changes[name] = [getattr(person, name), fields[name]]
            setattr(person, name, fields[name])
    renamed = _get_comparable_names(person) != previous_names or _sets_academic_title(changes)
    is_known = not person.has_unverified_identity or person.source == PersonEmail.FROM_APPLICATION
    if renamed and (is_known or Organisation.objects.represented_by(user).exists()):
        raise BusinessRuleError("Pour modifier votre nom ou votre titre, contactez le réseau.")
    if number:  # This check is last, so that probing a number saves it unless another person has it.
        _check_rpps_is_unused(number)
        person.rpps = number
        changes["rpps"] = [None, number]
    for name, selected in (("professions", professions), ("specialties", specialties)):
        before = set(getattr(person, name).all())
        if selected is None or before == set(selected):
            continue
        if set(selected) - before:
            person.require_confirmation(Person.ToConfirm.WORK)
        getattr(person, name).set(selected)
        changes[name] = [sorted(map(str, before)), sorted(map(str, selected))]
    person.save()
    if changes:
        audit.record(person, "people.edit_own_profile", user=user, changes=changes)
    return person


def _check_daily_edit_limit(person: Person) -> None:
    """Limit edits per day, because each stays a year in the audit log, which every erasure scans in full."""
    edits = AuditEntry.objects.for_instance(person).filter(action="people.edit_own_profile")
    if edits.filter(timestamp__gt=timezone.now() - timedelta(days=1)).count() >= MAX_PROFILE_EDITS_PER_DAY:
        raise BusinessRuleError(
            "Vous avez atteint le nombre maximal de modifications pour aujourd’hui : réessayez demain."
        )


def _get_comparable_names(person: Person) -> list[tuple[str, list[str]]]:
    """Return the last and first names in a form that reveals whether the person was renamed.

    Accents, case, hyphens and apostrophes are ignored, because anybody may correct them. Other symbols count.
    """
    return [
        (normalize_for_search(name), UNUSUAL_NAME_CHARACTER_PATTERN.findall(name))
        for name in (person.last_name, person.first_name)
    ]


def _sets_academic_title(changes: dict[str, list]) -> bool:
    """Return whether the changes set the title to doctor or professor."""
    if "title" not in changes:
        return False
    _, new_title = changes["title"]
    return new_title in (Person.Title.DOCTOR, Person.Title.PROFESSOR)


def _check_rpps_is_unused(number: str) -> None:
    if Person.objects.filter(rpps=number).exists():
        raise BusinessRuleError("Ce numéro RPPS est déjà enregistré sur une autre fiche : écrivez au réseau.")


def _validate_rpps(value: str) -> str | None:
    """Return the cleaned RPPS number, or raise BusinessRuleError if it is invalid."""
    try:
        return clean_rpps(value)
    except ValueError as error:
        raise BusinessRuleError(str(error)) from None
