"""Signing up without an account: the request, its e-mailed link, and the confirmation that registers."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.tasks import task
from django.utils import timezone

from association.people.models import Person, PersonEmail
from association.people.rules.duplicates import is_same_name
from association.people.rules.names import make_person_name_key
from association.people.services.new_people import create_person
from cms.core import merged_records
from cms.core.errors import BusinessRuleError
from cms.links.tokens import PersonalLink
from cms.mail.mailbox_limits import check_mailbox_limit, reset_mailbox_limit
from cms.mail.services import queue_email, same_mailbox_q
from cms.ops.jobs.recovery import resumable
from training.registration.models import Registration, SignUpRequest
from training.registration.rules.lifecycle import State
from training.registration.rules.seats import HOLD_DURATION, MAX_GUESTS_PER_MAILBOX, can_hold_seat
from training.registration.services import seats
from training.registration.services.links import get_current_registration
from training.registration.services.registering import check_open, register
from training.registration.services.terms import get_sign_up_terms

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Profession
    from training.catalogue.models import CourseSession, TicketType

#: How long a request can be confirmed. Until then it counts against the limit of its IP address.
CONFIRMATION_DELAY = timedelta(days=7)
#: How long the same form counts as a double submission.
RESEND_DELAY = timedelta(minutes=10)
#: The unconfirmed requests of one IP address. Confirmed ones do not count, so a whole hospital can register.
MAX_UNCONFIRMED_PER_IP_ADDRESS = 1000
#: How long the link of a confirmed request works after the session.
LINK_RETENTION = timedelta(days=365)
UNCONFIRMED = Q(registration=None, confirmed_at=None)


class SignUpLink(PersonalLink):
    """The link that confirms a request. Afterwards it opens the registration."""

    purpose = "registration.sign_up"
    url_name = "sign_up_confirm"
    may_be_quoted = True

    @classmethod
    def get_queryset(cls) -> QuerySet[SignUpRequest]:
        return SignUpRequest.objects.filter(ordered_by="").select_related("session__course__sign_up_terms")

    def get_recipient(self) -> str:
        return self.target.email

    def get_registration(self) -> Registration | None:
        """Return the registration of a confirmed request, or None."""
        pk = self.target.registration_id
        return get_current_registration(Registration.objects.select_related("person"), pk) if pk else None

    def is_valid(self) -> bool:
        if self.target.registration_id is None:
            return timezone.now() < self.target.created_at + CONFIRMATION_DELAY
        registration = self.get_registration()
        if registration is None:
            return False
        person = registration.participant
        is_revoked = person.links_revoked_at is not None and self.issued_at < person.links_revoked_at
        return not is_revoked and self.target.email in person.get_trusted_emails()


class OrderLink(PersonalLink):
    """The link that confirms an order. Afterwards it opens the order."""

    purpose = "registration.order"
    url_name = "order_page"
    may_be_quoted = True

    @classmethod
    def get_queryset(cls) -> QuerySet[SignUpRequest]:
        is_current = ~UNCONFIRMED | Q(created_at__gt=timezone.now() - CONFIRMATION_DELAY)
        orders = SignUpRequest.objects.filter(is_current).exclude(ordered_by="")
        return orders.select_related("session__course__sign_up_terms")

    def get_recipient(self) -> str:
        return self.target.email


def request_sign_up(
    *,
    session: CourseSession,
    email: str,
    form_data: dict[str, list[str]],
    ip_key: str,
    ticket_type: TicketType | None = None,
    ordered_by: str = "",
    replaces: SignUpRequest | None = None,
) -> SignUpRequest:
    """Store a guest's form, hold a seat if possible, and e-mail the link that confirms it.

    No person is read or written, so nothing reveals whether the address is known. The same form submitted
    twice in a row gives one request and one e-mail. Later, it gives another, in case the first was lost.

    Args:
        email: A canonical address.
        ip_key: The result of get_ip_key().
        ticket_type: The kind of ticket of the seat to hold.
        ordered_by: The name of whoever orders, if the form is an order. No seat is then held.
        replaces: The request that this one corrects. If its address differs, its link and its hold end.

    Raises:
        BusinessRuleError: The session is not open, or too many requests are unconfirmed.
    """
    course = session.course
    is_moderated = get_sign_up_terms(course).is_moderated
    now = timezone.now()
    if SignUpRequest.objects.filter(ip_key=ip_key).count() >= MAX_UNCONFIRMED_PER_IP_ADDRESS:
        raise BusinessRuleError(
            "Trop d’inscriptions venant de votre connexion Internet n’ont pas été confirmées. "
            "Connectez-vous pour vous inscrire, ou utilisez une autre connexion."
        )
    with transaction.atomic():
        session = seats.lock_session(session.pk)
        session.course = course
        check_open(session)
        if replaces and replaces.email != email:
            SignUpRequest.objects.filter(UNCONFIRMED, pk=replaces.pk).delete()
        same_session = session.sign_up_requests.filter(
            same_mailbox_q("email", email), UNCONFIRMED, created_at__gt=now - CONFIRMATION_DELAY
        )
        recent = (other for other in same_session if other.created_at > now - RESEND_DELAY)
        request = next((other for other in recent if other.form_data == form_data), None)
        if request is None:
            check_mailbox_limit(purpose=SignUpLink.purpose, address=email)
            can_ask_hold = not (ordered_by or is_moderated or same_session)
            has_hold = can_ask_hold and _can_hold_seat(session, ticket_type)
            request = SignUpRequest.objects.create(
                session=session,
                email=email,
                ordered_by=ordered_by,
                form_data=form_data,
                ip_key=ip_key,
                ticket_type=ticket_type,
                held_until=now + HOLD_DURATION if has_hold else None,
            )
            send_link_later.enqueue(request.pk)
    return request


def _can_hold_seat(session: CourseSession, ticket_type: TicketType | None) -> bool:
    """Return whether a seat is limited, and each of its limits leaves room for one more hold."""
    held = seats.get_held_tickets(session)
    answers = []
    if session.capacity is not None:
        answers.append(can_hold_seat(session.places_left, len(held)))
    if ticket_type and ticket_type.capacity is not None:
        free = seats.count_open_seats(session, with_holds=False)
        answers.append(can_hold_seat(free.count_tickets(ticket_type.pk), held.count(ticket_type.pk)))
    return bool(answers) and all(answers)


def send_link(request_id: int) -> None:
    """E-mail the link of a request, once. The e-mail repeats nothing that the visitor typed."""
    request = SignUpRequest.objects.select_related("session__course").filter(pk=request_id).first()
    if request is None:
        return
    session = request.session
    link = OrderLink(request) if request.ordered_by else SignUpLink(request)
    queue_email(
        kind="registration.confirm_address",
        to=request.email,
        template="training/registration/emails/confirm_address.html",
        context={
            "title": session.course.public_title(),
            "timetable": session.timetable,
            "held_until": request.held_until,
            "is_order": bool(request.ordered_by),
            "url": link.url,
        },
        key=f"registration.confirm_address:{request.pk}:{request.created_at.timestamp()}",
        reply_to=session.course.contact_email,
    )


@resumable
@task(backend="background")
def send_link_later(key: int) -> None:
    """Run send_link() in the worker, because rendering an e-mail takes longer than storing the request."""
    send_link(key)


@transaction.atomic
def confirm_sign_up(
    *,
    sign_up_request: SignUpRequest,
    last_name: str,
    first_name: str,
    profession: Profession | None = None,
    organisation: Organisation | None = None,
    **fields: Any,
) -> tuple[Registration, bool]:
    """Register the owner of a request's address, and return (registration, created).

    The record of a known person is left as it is: what they typed goes on the registration only.

    Args:
        fields: The other arguments of register().

    Raises:
        BusinessRuleError: register() refuses, or the mailbox has registered too many people for the session.
    """
    session = sign_up_request.session
    seats.lock_session(session.pk)
    sign_up_request.refresh_from_db(fields=["registration", "held_until"])
    if sign_up_request.registration is not None:
        return sign_up_request.registration, False
    confirmed = session.sign_up_requests.filter(
        same_mailbox_q("email", sign_up_request.email), registration__state__in=State.upcoming()
    )
    if confirmed.values("registration").distinct().count() >= MAX_GUESTS_PER_MAILBOX:
        raise BusinessRuleError(
            f"{MAX_GUESTS_PER_MAILBOX} personnes sont déjà inscrites à cette session avec cette adresse "
            "e-mail. Inscrivez les suivantes avec leur propre adresse, ou par « Ajouter une personne »."
        )
    registration, created = register(
        session=session,
        person=_get_or_create_guest(sign_up_request, last_name, first_name, profession, organisation),
        sign_up_request=sign_up_request,
        profession=profession,
        organisation=organisation,
        **fields,
    )
    SignUpRequest.objects.filter(pk=sign_up_request.pk).update(
        registration=registration, held_until=None, form_data={}, ip_key=""
    )
    reset_mailbox_limit(purpose=SignUpLink.purpose, address=sign_up_request.email)
    return registration, created


def _get_or_create_guest(
    sign_up_request: SignUpRequest,
    last_name: str,
    first_name: str,
    profession: Profession | None,
    organisation: Organisation | None,
) -> Person:
    """Return the person who has the confirmed address and a similar name, or create one.

    The name matters because colleagues share mailboxes. An address that is already somebody else's is
    recorded as given by a third party.
    """
    email = sign_up_request.email
    name_key = make_person_name_key(last_name, first_name)
    owners = list(Person.objects.not_erased().with_email(email).order_by("pk"))
    if namesakes := [person for person in owners if is_same_name(name_key, person.name_key)]:
        person = min(namesakes, key=lambda person: (person.name_key != name_key, person.may_be_impostor))
        _verify_ordered_address(person, email)
        return person
    is_general_public = sign_up_request.session.course.is_for_general_public
    person = create_person(
        last_name=last_name,
        first_name=first_name,
        profession=profession,
        organisation=organisation,
        source=Person.GENERAL_PUBLIC if is_general_public else Person.SIGNED_UP,
        to_confirm=Person.ToConfirm.IDENTITY,
    )
    PersonEmail.objects.create(
        person=person,
        address=email,
        preferred=True,
        source=PersonEmail.FROM_TRAINING if owners else Person.SIGNED_UP,
        verified_at=None if owners else timezone.now(),
    )
    return person


def _verify_ordered_address(person: Person, email: str) -> None:
    """Record that a person whom an order created has confirmed their address, unless it is somebody else's.

    They are then known exactly as if they had signed up before being ordered for.
    """
    is_owned = PersonEmail.objects.reliable().filter(address=email).exists()
    if is_owned or not person.may_be_impostor or merged_records.get_merged_pks(person):
        return
    person.emails.filter(address=email, source=PersonEmail.FROM_TRAINING).update(verified_at=timezone.now())


def release_expired_holds() -> None:
    """Clear the holds that have run out, so that cached course pages no longer offer the waiting list."""
    SignUpRequest.objects.filter(held_until__lte=timezone.now()).update(held_until=None)


def delete_expired_requests(now: datetime | None = None) -> None:
    """Delete the requests that were not confirmed in time, and those of anonymised or old registrations."""
    now = now or timezone.now()
    named = Registration.objects.filter(order=OuterRef("pk"), person__isnull=False)
    never_confirmed = UNCONFIRMED & Q(created_at__lt=now - CONFIRMATION_DELAY)
    anonymised_order = Q(~Exists(named), confirmed_at__isnull=False)
    anonymised_guest = Q(registration__isnull=False, registration__person=None)
    too_old = Q(created_at__lt=now - LINK_RETENTION) & ~Q(session__ends_at__gte=now - LINK_RETENTION)
    SignUpRequest.objects.filter(never_confirmed | anonymised_order | anonymised_guest | too_old).delete()
