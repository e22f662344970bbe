"""Tests that a revoked role or e-mail address gives no access, whichever view removed it."""

import pytest
from allauth.account.models import EmailAddress
from django.contrib.auth.models import Group
from django.urls import reverse

from association.people.services import emails, invitations
from association.people.services import staff as team
from cms.backoffice.roles import Role
from cms.security.models import SecurityEvent
from tests import factories
from tests.association.people.accounts.helpers import CHOSEN, reauthenticate
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
ROLE = Role.TRAINING_MANAGER
FORMER = "anne@ancien.invalid"
NEW = "anne@nouveau.invalid"


@pytest.fixture
def superuser(client, florence):
    client.force_login(factories.UserFactory(is_superuser=True))
    reauthenticate(client)
    return client


@shared_fixture
def anne(site):
    """Return a person whose preferred e-mail address is NEW and whose account still uses FORMER."""
    person = factories.create_person(email=FORMER, user=factories.UserFactory(email=FORMER))
    emails.set_preferred_email(email=emails.add_email(person=person, address=NEW))
    return person


def test_role_removed_by_superuser_is_not_restored(superuser):
    user = team.grant_role(user=factories.UserFactory(), role=ROLE, by=None).user
    form = {"email": user.email, "first_name": "Anne", "last_name": "Martin", "is_active": "on"}
    superuser.post(reverse("wagtailusers_users:edit", args=[user.pk]), form)
    team.sync_all_groups()
    assert not user.groups.exists()


@pytest.mark.parametrize("action", ["edit", "delete"])
def test_role_group_cannot_be_modified(superuser, action):
    url = reverse(f"wagtailusers_groups:{action}", args=[Group.objects.get(name=ROLE.label).pk])
    assert "correspond à un rôle" in superuser.post(url, {"name": "Autre"}, follow=True).text
    assert Group.objects.filter(name=ROLE.label).exists()


@pytest.mark.parametrize("change", [{"emails-0-DELETE": "1"}, {"emails-0-address": "a@ailleurs.invalid"}])
def test_sign_in_email_cannot_be_removed_through_record_form(anne, administrator_client, change):
    form = {"last_name": "Martin", "emails-TOTAL_FORMS": 1, "emails-INITIAL_FORMS": 1}
    form |= {"emails-0-id": anne.emails.get(address=FORMER).pk, "emails-0-address": FORMER}
    assert (
        "est l’adresse de connexion"
        in administrator_client.post(reverse("person:edit", args=[anne.pk]), form | change).text
    )
    assert anne.emails.filter(address=FORMER).exists()


def test_email_removed_from_account_is_removed_from_record(anne, client):
    EmailAddress.objects.create(user=anne.user, email=NEW, verified=True).set_as_primary()
    client.force_login(anne.user)
    reauthenticate(client)
    client.post("/compte/email/", {"email": FORMER, "action_remove": ""})
    assert anne.emails.get().address == NEW


def test_owner_is_notified_of_password_set_from_former_email(anne, client):
    client.post("/compte/password/reset/", {"email": FORMER})
    form = client.get(extract_link(get_emails_to(FORMER)[-1], "/compte/password/reset/key/")).url
    client.post(form, {"password1": CHOSEN, "password2": CHOSEN})
    expected_subjects = ["Un compte est relié à votre fiche", "Votre mot de passe a changé"]
    assert [message.subject for message in get_emails_to(NEW)] == expected_subjects


def test_administrators_are_notified_once_of_new_superuser(superuser, florence):
    user = factories.UserFactory()
    form = {"email": user.email, "first_name": "Anne", "last_name": "Martin", "is_active": "on"}
    for _ in range(2):
        superuser.post(reverse("wagtailusers_users:edit", args=[user.pk]), form | {"is_superuser": "on"})
    assert [message.subject for message in get_emails_to(florence.email)] == [
        "Nouvel accès administrateur sur le site"
    ]


def test_administrators_are_notified_of_administrator_named_in_bulk(superuser, florence):
    bulk_url = reverse("wagtail_bulk_action", args=["people", "user", "assign_role"])
    role = Group.objects.get(name=Role.NETWORK_ADMINISTRATOR.label)
    superuser.post(f"{bulk_url}?id={factories.UserFactory().pk}", {"role": role.pk})
    assert [message.subject for message in get_emails_to(florence.email)] == [
        "Nouvel accès administrateur sur le site"
    ]


def test_copy_view_cannot_overwrite_account(superuser):
    user = factories.UserFactory()
    form = {"email": user.email, "first_name": "Anne", "last_name": "Martin", "is_superuser": "on"}
    assert superuser.post(f"/admin/users/copy/{user.pk}/", form).status_code == 404
    assert "/copy/" not in superuser.get("/admin/users/").text


@pytest.mark.parametrize(("action", "kind"), [("edit", "account_edited"), ("delete", "role_ended")])
def test_security_log_names_user_whose_group_changed(superuser, action, kind):
    user = factories.UserFactory()
    form = {"name": "Invités"}
    for part in ("page", "image", "document", "collection"):
        form |= {f"{part}_permissions-{count}_FORMS": 0 for count in ("TOTAL", "INITIAL")}
    superuser.post(
        reverse(f"wagtailusers_groups:{action}", args=[user.groups.create(name="Invités").pk]), form
    )
    assert SecurityEvent.objects.filter(user=user, kind=kind).exists()


def test_security_log_names_inviter_and_invitee(florence):
    invitation = invitations.invite(email=NEW, first_name="A", last_name="M", roles=[ROLE], by=florence)
    key = extract_link(get_emails_to(NEW)[0], "/compte/invitation/").split("/")[-2]
    user = invitations.accept_invitation(key=key, password=CHOSEN)
    events = SecurityEvent.objects.filter(details__invitation=invitation.pk).values_list("kind", "user")
    assert dict(events) == {"invited": florence.pk, "joined": user.pk}


def test_primary_email_used_by_another_signup_is_refused_with_message(anne, client):
    type(anne.user).objects.create_user(NEW)
    EmailAddress.objects.create(user=anne.user, email=NEW, verified=True)
    client.force_login(anne.user)
    reauthenticate(client)
    response = client.post("/compte/email/", {"email": NEW, "action_primary": ""}, follow=True)
    assert "Un autre compte est en cours de création avec" in response.text
    assert EmailAddress.objects.get(user=anne.user, primary=True).email == FORMER
