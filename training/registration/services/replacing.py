"""Replacing a participant: their seat goes to a colleague instead of the waiting list."""

from typing import cast

from django.db import transaction
from django.utils import timezone

from association.organisations.models import Organisation
from association.people.models import Person, User
from cms.core.errors import BusinessRuleError
from training.registration.models import Registration
from training.registration.rules.attendance import CHECK_IN_BEFORE_START
from training.registration.rules.lifecycle import RegistrationTransition, State, is_transition_allowed
from training.registration.services import colleagues, seats
from training.registration.services.registering import get_employment_fields
from training.registration.services.seat_assignment import assign_seat
from training.registration.services.terms import get_sign_up_terms
from training.registration.services.transitions import (
    apply_transition,
    check_transition_allowed,
    lock_and_reload,
)


def can_be_replaced(registration: Registration) -> bool:
    """Return whether the seat can be transferred: it is confirmed and check-in has not opened."""
    starts_at = registration.session.starts_at
    before_check_in = starts_at is None or timezone.now() < starts_at - CHECK_IN_BEFORE_START
    return before_check_in and is_transition_allowed(registration.state, RegistrationTransition.REPLACE)


def can_be_replaced_without_staff(registration: Registration) -> bool:
    """Return whether the participant or their employer can name a replacement without asking staff."""
    is_moderated = get_sign_up_terms(registration.session.course).is_moderated
    return can_be_replaced(registration) and registration.organisation_id is not None and not is_moderated


def can_employer_transfer_seat(registration: Registration, user: User) -> bool:
    """Return whether a representative of the employer can transfer the seat.

    They cannot transfer a seat that another participant pays for personally.
    """
    if registration.person and registration.person.user_id == user.pk:
        return can_transfer_own_seat(registration)
    fee = getattr(registration, "fee", None)
    return can_be_replaced_without_staff(registration) and not (fee and fee.payer == fee.Payer.PERSON)


def can_transfer_own_seat(registration: Registration) -> bool:
    """Return whether the participant can transfer their own seat.

    Their identity must be verified and they must work at the organisation. Otherwise a stranger could fill a
    session with invented colleagues at the expense of any hospital.
    """
    if not can_be_replaced_without_staff(registration) or registration.participant.needs_staff_confirmation:
        return False
    employer = cast(Organisation, registration.organisation)
    return Person.objects.working_at(employer).contains(registration.participant)


@transaction.atomic
def replace(
    *,
    registration: Registration,
    person: Person,
    organisation: Organisation | None = None,
    user: User | None = None,
) -> Registration:
    """Transfer a seat to another person, notify both, and return the replacement's registration.

    Args:
        organisation: The sending organisation, if it is not the person's main employer.

    Raises:
        BusinessRuleError: The registration is not confirmed, check-in has opened, or the person already has a
            seat, has died or has left.
    """
    session, registration = lock_and_reload(registration)
    check_transition_allowed(registration, RegistrationTransition.REPLACE)
    if not can_be_replaced(registration):
        raise BusinessRuleError(
            "La session commence : utilisez plutôt « Ajouter un participant non inscrit »."
        )
    if person.pk == registration.person_id:
        raise BusinessRuleError(f"{person} a déjà cette place.")
    if person.has_departed(session.starts_at and timezone.localdate(session.starts_at)):
        raise BusinessRuleError(person.departure_message)
    seat, reason = cast(int, registration.seat), Registration.CancellationReason.REPLACED
    apply_transition(
        registration, RegistrationTransition.REPLACE, State.CANCELLED, user=user, cancellation_reason=reason
    )
    employment = get_employment_fields(person, organisation)
    replacement = assign_seat(
        session=session, person=person, seat=seat, user=user, replaces=registration, **employment
    )
    seats.update_count(session)
    return replacement


@transaction.atomic
def replace_by_colleague(
    *,
    registration: Registration,
    person: Person | None = None,
    newcomer: dict | None = None,
    user: User | None = None,
) -> Registration:
    """Call replace() at the request of the participant or their employer.

    Args:
        person: A person who works at the organisation.
        newcomer: The last_name, first_name, email and profession entered in the form, if `person` is None.

    Raises:
        BusinessRuleError: The requester cannot transfer this seat (for example, the course is moderated), the
            participant has already transferred one in this session, or a daily limit is reached.
    """
    organisation = registration.organisation
    # Only a representative of the organisation can confirm who works there.
    vouched = (
        user is not None
        and organisation is not None
        and Organisation.objects.represented_by(user).contains(organisation)
    )
    if not (
        can_employer_transfer_seat(registration, user)
        if user and vouched
        else can_transfer_own_seat(registration)
    ):
        raise BusinessRuleError(
            "Cette place ne peut pas être transférée en ligne : écrivez au contact de la formation."
        )
    earlier_transfers = registration.session.registrations.filter(replaces__person=registration.person)
    if not vouched and earlier_transfers.exists():
        raise BusinessRuleError(
            "Vous avez déjà transféré une place à cette session : écrivez au contact de la formation."
        )
    colleagues.check_daily_limits(user, 1, newcomers=person is None, giving=registration.person)
    if person is None:
        employer = cast(Organisation, organisation)  # A seat without an employer was refused above.
        person = colleagues.get_or_create_colleague(employer, vouched=vouched, user=user, **(newcomer or {}))
    return replace(registration=registration, person=person, organisation=organisation, user=user)
