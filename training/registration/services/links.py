"""The signed link that opens the page of a registration without an account."""

from django.conf import settings
from django.core import signing
from django.urls import reverse

from association.people.services.hearsay_links import hearsay_prints, opens_still
from cms.keys import carried_by
from training.registration.models import Registration
from training.registration.rules.lifecycle import State

SALT = "registration.page"


def token_of(registration):
    """Signed: the number of the registration, and nothing of a person."""
    return signing.dumps([registration.pk, *hearsay_prints(registration.person)], salt=SALT)


def registration_of(token):
    """The Registration of a link, or None: damaged, the person was erased, or known at another address."""
    rows = Registration.objects.select_related("session__course__provider", "person", "organisation")
    key, *prints = carried_by(token, SALT) or [None]
    found = current_registration(rows, key)
    return found if found and opens_still(found.person, prints) else None


def current_registration(rows, key):
    """The registration of a key, or, once it is cancelled, the one by which the same person comes.

    Of two registrations of merged records one is cancelled: the letters of both lead to the one that stays.
    None for somebody who was erased.
    """
    found = rows.filter(pk=key, person__isnull=False).first()
    if found is None or found.state != State.CANCELLED:
        return found
    same = rows.filter(session=found.session_id, person=found.person_id)
    return same.exclude(state__in=State.over()).first() or found


def address_of(registration):
    """The whole address of its page, for a message."""
    return f"{settings.SITE_URL}{reverse('registration_page', args=[token_of(registration)])}"
