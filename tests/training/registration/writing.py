"""Test helpers that create participants and read the e-mails they receive."""

from types import SimpleNamespace

from association.people.models import Profession
from tests import factories
from training.registration.services import guests, notifications
from training.registration.services.registering import register


def without_a_worker(monkeypatch):
    """Run the queued notification tasks synchronously."""
    monkeypatch.setattr(notifications, "notify_later", SimpleNamespace(enqueue=notifications.notify))
    monkeypatch.setattr(guests, "send_link_later", SimpleNamespace(enqueue=guests.send_link))


def professional(number=1, **fields):
    """Create a person with an account, a profession and an address such as pro1@exemple.invalid."""
    account = {"user": factories.UserFactory()} | fields
    person = factories.person(email=f"pro{number}@exemple.invalid", **account)
    person.professions.add(Profession.objects.get(code="10"))
    return person


def signed_up(session, *people):
    """Register each person and return the registrations in the same order."""
    return [register(session=session, person=person)[0] for person in people]
