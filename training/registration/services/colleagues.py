"""Registration of existing or new people by a colleague or by the member organisation that sends them."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from association.people.models import Person, PersonEmail, Profession, User
from association.people.rules.names import make_person_name_key
from association.people.services.new_people import create_person
from cms.core.errors import BusinessRuleError
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services.registering import check_open, register

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from training.catalogue.models import CourseSession


EMAIL_SOURCE = PersonEmail.FROM_TRAINING
#: Daily limits per account on registrations and on newly created people, because each one triggers an e-mail.
MAX_REGISTRATIONS_PER_DAY, MAX_NEW_PEOPLE_PER_DAY = 200, 20
STATE_COUNT_LABELS = {
    State.CONFIRMED: ("inscription confirmée", "inscriptions confirmées"),
    State.WAITING: ("personne en liste d’attente", "personnes en liste d’attente"),
    State.PENDING: ("demande à valider par le réseau", "demandes à valider par le réseau"),
}


@dataclass
class GroupRegistrationResult:
    """The registrations just created (`new`) and those that already existed (`existing`)."""

    new: list[Registration]
    existing: list[Registration]

    def __str__(self) -> str:
        """Summarize the result: « 3 inscriptions confirmées, 1 personne en liste d’attente. »."""
        parts = []
        for state, (singular, plural) in STATE_COUNT_LABELS.items():
            number = sum(registration.state == state for registration in self.new)
            if number:
                parts.append(f"{number} {plural if number > 1 else singular}")
        if self.existing:
            parts.append(
                f"déjà inscrits : {', '.join(str(registration.person) for registration in self.existing)}"
            )
        message = ", ".join(parts)
        return f"{message[:1].upper()}{message[1:]}."


@transaction.atomic
def sign_up(
    *,
    session: CourseSession,
    organisation: Organisation,
    people: Iterable[Person] = (),
    newcomer: dict | None = None,
    fee: dict | None = None,
    user: User,
) -> GroupRegistrationResult:
    """Register people on behalf of an organisation, all or nothing.

    Each person receives an e-mail and can cancel their own registration.

    Args:
        newcomer: The last_name, first_name, email and profession of a person entered in the form.
        fee: The payer's details for all of them, passed to register().

    Raises:
        BusinessRuleError: The session is not open, nobody is selected, or a daily limit is reached.
    """
    check_open(session)  # This comes first, or « déjà inscrit » would reveal who attended a past session.
    people = list(people)
    check_daily_limits(user, len(people) + bool(newcomer), bool(newcomer))
    if newcomer:
        people.append(get_or_create_colleague(organisation, user=user, **newcomer))
    if not people:
        raise BusinessRuleError("Choisissez au moins une personne.")
    result = GroupRegistrationResult([], [])
    for person in people:
        profession = person.professions.first()
        registration, is_new = register(
            session=session,
            person=person,
            organisation=organisation,
            profession=profession,
            fee=fee,
            user=user,
        )
        (result.new if is_new else result.existing).append(registration)
    return result


def check_daily_limits(user: User | None, number: int, newcomers: bool, giving: Person | None = None) -> None:
    """Raise BusinessRuleError if `number` more registrations would exceed the limits for 24 hours.

    Args:
        user: The requester's account, or None if they came through an e-mailed link.
        newcomers: Whether the request includes a person entered in the form.
        giving: The person who is giving their seat to a colleague.
    """
    since = timezone.now() - timedelta(days=1)
    by_requester = Q(asked_by=user, asked_by__isnull=False) | Q(
        replaces__person=giving, replaces__isnull=False
    )
    recent = Registration.objects.filter(by_requester, asked_at__gte=since)
    new_people = (
        recent.filter(person__source=EMAIL_SOURCE, person__created_at__gte=since).values("person").distinct()
    )
    if recent.count() + number > MAX_REGISTRATIONS_PER_DAY or (
        newcomers and new_people.count() >= MAX_NEW_PEOPLE_PER_DAY
    ):
        raise BusinessRuleError(
            "Vous avez atteint le nombre maximal d’inscriptions par jour. Continuez demain ou contactez le "
            "réseau."
        )


def get_or_create_colleague(
    organisation: Organisation,
    *,
    last_name: str,
    first_name: str,
    email: str,
    profession: Profession | None,
    user: User | None,
    vouched: bool = True,
) -> Person:
    """Return the person with this name and e-mail address at the organisation, or create one.

    A new person is created even if the address is known elsewhere (another employer, a shared mailbox), so
    that the requester cannot learn who is in the directory or which courses they take. Staff see both records
    as possible duplicates, and merging them leaves one registration.

    Args:
        vouched: The organisation itself states that the person works there, so the affiliation is recorded.
    """
    matches = Person.objects.with_email(email).filter(name_key=make_person_name_key(last_name, first_name))
    if colleague := (matches & Person.objects.working_at(organisation)).first():
        return colleague
    return create_person(
        last_name=last_name,
        first_name=first_name,
        profession=profession,
        email=email,
        organisation=organisation if vouched else None,
        source=EMAIL_SOURCE,
        to_confirm=Person.ToConfirm.IDENTITY,
        user=user,
    )
