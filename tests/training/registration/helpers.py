"""Test helpers that create participants and read the e-mails they receive."""

from datetime import timedelta
from types import SimpleNamespace

from allauth.account.models import EmailAddress
from django.utils import timezone

from association.people.models import Profession
from cms.core.dated import today
from tests import factories
from training.catalogue.models import CourseSession
from training.catalogue.services import update_session_dates
from training.registration.models import Registration, SignUpRequest
from training.registration.rules.lifecycle import State
from training.registration.services import (
    certificates,
    changes,
    feedback,
    guests,
    notifications,
    orders,
    proof_notifications,
)
from training.registration.services.registering import register

OFFICE = "formation@chu.invalid"
FEE = {"payer": "employer", "billed_to": "Clinique du Parc\n81000 Albi", "order_number": "BC-12"}

announce = changes.notify_session_changes_later.func


class InlineTask:
    """A task that runs as soon as it is queued, whatever its delay."""

    def __init__(self, func):
        self.func = func
        self.enqueue = func

    def using(self, **options):
        return self


def run_notifications_inline(monkeypatch):
    """Run the queued notification tasks synchronously."""
    monkeypatch.setattr(notifications, "notify_later", SimpleNamespace(enqueue=notifications.notify))
    monkeypatch.setattr(guests, "send_link_later", SimpleNamespace(enqueue=guests.send_link))
    monkeypatch.setattr(changes, "notify_session_changes_later", SimpleNamespace(enqueue=announce))
    for module, name in (
        (feedback, "send_thanks_later"),
        (certificates, "send_correction_later"),
        (proof_notifications, "announce_proofs_later"),
    ):
        monkeypatch.setattr(module, name, InlineTask(getattr(module, name).func))


def create_professional(number=1, **fields):
    """Create a person with an account, a profession and an address such as pro1@exemple.invalid."""
    account = {"user": factories.UserFactory()} | fields
    person = factories.create_person(email=f"pro{number}@exemple.invalid", **account)
    person.professions.add(Profession.objects.get(code="10"))
    return person


def register_people(session, *people):
    """Register each person and return the registrations in the same order."""
    return [register(session=session, person=person)[0] for person in people]


def create_registration(session, state="confirmed", **fields):
    """Store a registration in any state without the services, so without any check or seat count."""
    now = timezone.now()
    defaults = {"asked_at": now, "queued_at": now}
    if state in State.holding():
        defaults["seat"] = session.registrations.holding().count() + 1
    if state == State.OFFERED:
        defaults["offered_until"] = now + timedelta(days=1)
    if "person" not in fields:
        defaults["person"] = factories.create_person(email="inscrit@exemple.invalid")
    return Registration.objects.create(session=session, state=state, **defaults | fields)


def create_seat_hold(session, minutes=10):
    """Store a guest's request, which holds a seat for that long."""
    held_until = timezone.now() + timedelta(minutes=minutes)
    return SignUpRequest.objects.create(
        session=session, email="invite@exemple.invalid", held_until=held_until
    )


def get_seats(session):
    """Return (state, seat number) for each stored registration, oldest first."""
    return list(session.registrations.order_by("pk").values_list("state", "seat"))


def get_counts(session):
    """Return the stored capacity, seats booked elsewhere and seats taken on the site."""
    rows = CourseSession.objects.values_list("capacity", "external_seats_taken", "registered_seats")
    return rows.get(pk=session.pk)


def move_to_past(session, days=2):
    session.slots.update(day=today() - timedelta(days=days))
    return update_session_dates(CourseSession.objects.get(pk=session.pk))


def build_details(name, email=None):
    email = f"{name.lower()}@chu.invalid" if email is None else email
    return {"first_name": "Anne", "last_name": name, "email": email, "profession": None}


def create_confirmed_order(session, *people, email=OFFICE, choices=None, **values):
    """Confirm an order for some last names or details, and return it."""
    order = SignUpRequest.objects.create(session=session, email=email, ordered_by="Claude Petit")
    lines = [
        orders.OrderLine(build_details(person) if isinstance(person, str) else person, choices or {})
        for person in people
    ]
    orders.confirm_order(order=order, lines=lines, **values)
    order.refresh_from_db()
    return order


def get_states(order):
    return list(order.registrations.order_by("pk").values_list("state", flat=True))


def verify_email(user, email):
    EmailAddress.objects.update_or_create(user=user, email=email, defaults={"verified": True})
    return user
