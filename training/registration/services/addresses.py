"""Who may correct the address of a participant, and the address of whoever placed an order."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.contrib.auth.models import AnonymousUser
from django.db import transaction
from django.db.models import Exists, OuterRef

from association.involvements.events import EventKind
from association.involvements.registry import Reading, get_all_involvements
from association.life_events.models import LifeEvent
from association.organisations.models import OrganisationContact
from association.people.addresses.doors import change_address
from association.people.addresses.sign_in import has_staff_access
from association.people.models import Person, PersonEmail
from cms.core import audit, merged_records
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail.mailbox_limits import check_mailbox_limit
from training.billing.models import Fee
from training.billing.services.fees import get_order_payer, save_order_payer
from training.registration.models import Registration, SignUpRequest
from training.registration.services import seats
from training.registration.services.notifications import get_registration_contact
from training.registration.services.order_notifications import send_order_summary

if TYPE_CHECKING:
    from association.people.models import User

#: All that a mere participant may hold. Any other kind, even a future one, protects the address.
PARTICIPANT_INVOLVEMENTS = frozenset(
    {
        "registration", "invoice", "payment", "billing_document", "training_need", "complaint",
        "contact_details", "post", "note", "consent", "subscription", "newsletter_contact", "followed_board",
        "life_event",
    }
)  # fmt: skip
#: Each correction writes to an address that nobody has verified.
MAX_CORRECTIONS_BY_ORDERER = 3
ORDER_MOVED_NEWS = "Le réseau vous écrit désormais à cette adresse pour cette commande."
PROTECTED_MESSAGE = (
    "Cette personne a d’autres rôles dans le réseau : son adresse se remplace sur sa fiche, par qui gère les "
    "adhésions."
)


def is_mere_participant(person: Person) -> bool:
    """Return whether whoever reads the person's e-mails could act in nothing but training."""
    if person.user and (person.user.was_staff or has_staff_access(person.user)):
        return False
    if OrganisationContact.objects.filter(email__in=person.get_emails()).exists():
        return False
    reading = Reading(person, AnonymousUser())  # type: ignore[arg-type]
    for involvement in get_all_involvements():
        if involvement.code in PARTICIPANT_INVOLVEMENTS or not involvement.person:
            continue
        is_current = involvement.get_current_filter()
        if is_current is None:
            continue
        if involvement.filter_by_record(involvement.get_rows(), reading).filter(is_current).exists():
            return False
    return True


def can_correct_address(user: User, person: Person) -> bool:
    """Return whether a staff member may replace a participant's address, and so redirect all their links."""
    if person.has_departed():
        return False
    if user.has_perm("people.change_person"):
        return True
    return user.has_perm("registration.change_registration") and is_mere_participant(person)


@transaction.atomic
def correct_address(*, registration: Registration, address: str, user: User) -> None:
    """Replace, for staff, the address at which a participant is written to. The same one changes nothing.

    Raises:
        BusinessRuleError: The user may not, or the change of address is refused.
    """
    person = Person.objects.locked(registration.participant)
    former = get_participant_address(registration)
    if address == former:
        return
    if not can_correct_address(user, person):
        raise BusinessRuleError(PROTECTED_MESSAGE)
    change_address(person=person, former=former, address=address, user=user)


def get_participant_address(registration: Registration) -> str:
    email = get_registration_contact(registration)
    return email.address if email else ""


def get_typed_addresses(order: SignUpRequest) -> dict[int | None, str]:
    """Return by person the addresses that the author of an order gave to records that it created."""
    emails = PersonEmail.objects.filter(
        person__in=order.registrations.values("person"),
        person__created_at__gte=order.created_at,
        source=PersonEmail.FROM_TRAINING,
    )
    set_by_staff = LifeEvent.objects.filter(person=OuterRef("person"), created_by__isnull=False)
    others = PersonEmail.objects.filter(person=OuterRef("person")).exclude(pk=OuterRef("pk"))
    return dict(emails.filter(~Exists(set_by_staff), ~Exists(others)).values_list("person", "address"))


def get_typed_address(line: Registration) -> str:
    """Return the address of a line if the author of its order may correct it, or else "".

    That is so while the record exists only through their orders, and the person has shown no sign of having
    received anything: their own page may then hold answers that are theirs alone.
    """
    person = line.person
    order = line.order
    if person is None or order is None or person.user_id or not person.has_unverified_identity:
        return ""
    address = get_typed_addresses(order).get(person.pk, "")
    if not address or person.emails.exclude(verified_at=None) or merged_records.get_merged_pks(person):
        return ""
    has_other_seat = Registration.objects.filter(person=person).exclude(order__email=order.email).exists()
    has_acted = AuditEntry.objects.filter(timestamp__gte=person.created_at, data__link=person.pk).exists()
    return "" if has_other_seat or has_acted or not is_mere_participant(person) else address


@transaction.atomic
def correct_typed_address(*, line: Registration, address: str) -> None:
    """Correct, for the author of an order, an address that they mistyped. It stays unverified.

    Raises:
        BusinessRuleError: The address is not theirs to correct, or they have corrected it too often.
    """
    line.person = Person.objects.locked(line.participant)
    former = get_typed_address(line)
    corrections = LifeEvent.objects.filter(person=line.person, kind=EventKind.EMAIL)
    if not former or corrections.count() >= MAX_CORRECTIONS_BY_ORDERER:
        raise BusinessRuleError(
            f"Cette adresse ne se corrige plus ici : écrivez à {line.session.course.contact_email}."
        )
    check_mailbox_limit(purpose="registration.correct_address", address=address)
    change_address(person=line.person, former=former, address=address, user=None)


@transaction.atomic
def correct_orderer_address(*, order: SignUpRequest, address: str, user: User) -> None:
    """Give an order to another mailbox, which gets its link. The former link ends.

    Raises:
        BusinessRuleError: The address is the same.
    """
    seats.lock_session(order.session_id)
    order.refresh_from_db()
    if address == order.email:
        raise BusinessRuleError("La nouvelle adresse est la même que l’ancienne.")
    move_order(order, address, user)
    send_order_summary(order, ORDER_MOVED_NEWS)


def move_order(order: SignUpRequest, address: str, user: User | None) -> None:
    """Change the address of an order, and that of its future documents where it was the same."""
    former = order.email
    payer = get_order_payer(order)
    if payer.get("billing_email") == former:
        save_order_payer(order, payer | {"billing_email": address})
    Fee.objects.filter(registration__order=order, billing_email=former).update(billing_email=address)
    order.email = address
    order.save(update_fields=["email"])
    for line in order.registrations.all():
        audit.record(line, "registration.move_order", user=user)
