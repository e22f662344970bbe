"""Accounts, addresses and sessions written without the services, and ways to read them back."""

from datetime import timedelta
from uuid import uuid4

from allauth.usersessions.models import UserSession
from django.contrib.auth.models import Group
from django.contrib.contenttypes.models import ContentType
from django.utils import timezone

from association.merging.models import Merge
from association.people.models import Invitation, PersonEmail
from cms.backoffice.roles import Role
from cms.security.models import SecurityEvent
from tests import factories
from tests.association.row_factories import build_period

ADMINISTRATOR = Role.NETWORK_ADMINISTRATOR
MANAGER = Role.TRAINING_MANAGER
NOTICE = "people.account_notice"
ADDRESS_CHANGED = "people.address_changed"
RPPS = "99700024450"
OTHER_RPPS = "10003456786"


def reload(row):
    return type(row)._base_manager.get(pk=row.pk)


def create_staff(role=ADMINISTRATOR, start=-100, end=None, **fields):
    """Return an account that has a role between two days, counted from today. The end is excluded."""
    user = factories.UserFactory(**fields)
    assignment = user.role_assignments.create(role=role, **build_period(start, end))
    if user.is_active and assignment.is_active():
        add_to_group(user, role)
    return user


def add_to_group(user, role):
    user.groups.add(Group.objects.get(name=role.label))
    return user


def get_groups(user):
    return set(user.groups.values_list("name", flat=True))


def create_account_holder(email="anne@chu.invalid", **fields):
    """Return a person whose preferred address is also that of their account."""
    return factories.create_person(email=email, user=factories.UserFactory(email=email), **fields)


def add_address(person, address, source="", **fields):
    return PersonEmail.objects.create(person=person, address=address, source=source, **fields)


def get_addresses(person):
    """Return {address: whether it is the preferred one}."""
    return dict(PersonEmail.objects.filter(person=person).values_list("address", "preferred"))


def open_session(user):
    return UserSession.objects.create(user=user, ip="192.0.2.1", session_key=uuid4().hex)


def has_session(user):
    return UserSession.objects.filter(user=user).exists()


def get_security_events(user):
    return set(SecurityEvent.objects.filter(user=user).values_list("kind", flat=True))


def create_invitation(by=None, email=None, roles=(MANAGER,), **fields):
    return Invitation.objects.create(
        email=email or f"{uuid4().hex}@reseau.invalid",
        roles=list(roles),
        invited_by=by,
        key_hash=uuid4().hex,
        expires_at=timezone.now() + timedelta(days=7),
        **fields,
    )


def note_merge(survivor, absorbed_id=9_000_001, **fields):
    """Store that a record has absorbed another, without doing the merge."""
    return Merge.objects.create(
        content_type=ContentType.objects.get_for_model(survivor),
        survivor_id=survivor.pk,
        absorbed_id=absorbed_id,
        **fields,
    )
