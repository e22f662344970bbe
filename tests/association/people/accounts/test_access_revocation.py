"""Tests that revoked access cannot be regained or escalated."""

import pytest
from django.contrib.auth.models import Group, Permission

from association.people.models import Person, User
from association.people.services import invitations
from association.people.services.staff import close_account, reopen_account
from cms.backoffice.roles import Role
from tests import factories
from tests.association.life_events.helpers import record_departure
from tests.association.people.departures import cancel_departure

pytestmark = pytest.mark.django_db


def test_password_change_cancels_sent_invitations(client, create_staff_user):
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    old = "Une phrase assez longue 1"
    new = "Une autre bien longue 22"
    administrator.set_password(old)
    administrator.save()
    invitee = {"first_name": "Un", "last_name": "Intrus", "roles": [Role.MEMBERSHIP_ADMINISTRATOR]}
    invitation = invitations.invite(email="intrus@ailleurs.invalid", by=administrator, **invitee)
    client.force_login(administrator)
    data = {"oldpassword": old, "password1": new, "password2": new}
    assert (
        "invitations en attente ont été annulées"
        in client.post("/compte/password/change/", data, follow=True).text
    )
    invitation.refresh_from_db()
    assert invitation.revoked_at


def test_change_user_permission_does_not_open_user_edit_view(client, create_staff_user):
    user = create_staff_user(Role.TRAINING_MANAGER)
    group = Group.objects.create(name="Comptes")
    group.permissions.add(Permission.objects.get(codename="change_user", content_type__app_label="people"))
    user.groups.add(group)
    client.force_login(user)
    assert client.get(f"/admin/users/edit/{factories.UserFactory().pk}/").url == "/admin/"


def test_reverting_death_keeps_account_closed_by_administrator(create_staff_user):
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    person = factories.create_person(user=factories.UserFactory())
    record_departure(person=person, reason=Person.DepartureReason.DIED, on=factories.today())
    close_account(user=reopen_account(user=person.user, by=administrator), by=administrator)
    cancel_departure(person=person)
    assert not User.objects.get(pk=person.user_id).is_active
