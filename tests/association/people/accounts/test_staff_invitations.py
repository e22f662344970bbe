"""Staff invitations, from the « Équipe » screen to the first back-office page."""

from datetime import timedelta

import pytest
import time_machine
from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.socialaccount.models import SocialAccount
from django.test import Client
from django.utils import timezone

from association.people.models import Invitation, Person, User
from association.people.services import staff as team
from cms.backoffice.roles import Role
from tests import factories
from tests.association.people.accounts.helpers import (
    CHOSEN,
    activate_totp,
    is_signed_in,
    reauthenticate,
    sign_in,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.newsletter.sending.test_after_a_restore import simulate_restore

pytestmark = pytest.mark.django_db

ADDRESS = "lea.fabre@reseau.invalid"


def invite(client, email=ADDRESS, roles=(Role.TRAINING_MANAGER,), **data):
    names = {"first_name": "Léa", "last_name": "Fabre", "email": email, "roles": list(roles)}
    return client.post("/admin/equipe/inviter/", names | data)


def link(email=ADDRESS):
    return extract_link(get_emails_to(email)[-1], "/compte/invitation/")


def accept(email=ADDRESS, password=CHOSEN, client=None):
    client = client or Client()
    return client.post(link(email), {"password1": password, "password2": password})


def get_pending_invitation():
    return Invitation.objects.get(accepted_at=None, revoked_at=None)


def test_backup_restore_does_not_revive_invitations(administrator_client):
    invite(administrator_client)
    simulate_restore()
    accept()
    assert not User.objects.filter(email=ADDRESS).exists()


def test_invited_colleague_creates_account(administrator_client):
    page = administrator_client.get(invite(administrator_client).url)
    assert "L’invitation est envoyée." in get_html(page)
    assert "Léa Fabre" in get_html(page)
    assert "aucun serveur d’e-mail n’est configuré" in get_html(page)
    body = " ".join(get_emails_to(ADDRESS)[0].text.split())
    assert "Florence Delmas vous invite" in body
    assert "Gestion des formations" in body

    lea = Client()
    assert "votre compte sera créé avec l’adresse lea.fabre@reseau.invalid" in lea.get(link()).text
    assert accept(client=lea).url == "/admin/"
    landing_page = lea.get("/admin/")
    assert "Bienvenue, Léa" in get_html(landing_page)
    user = User.objects.get(email=ADDRESS)
    assert [group.name for group in user.groups.all()] == ["Gestion des formations"]
    assert EmailAddress.objects.get(user=user).verified
    assert Person.objects.get(user=user).preferred_email == ADDRESS
    assert "Aucune invitation en attente" in get_html(administrator_client.get("/admin/equipe/"))


def test_existing_account_accepts_invitation_to_any_of_its_emails(administrator_client):
    user = factories.UserFactory(email="lea@ailleurs.invalid")
    EmailAddress.objects.update_or_create(user=user, email=ADDRESS, defaults={"verified": True})
    invite(administrator_client)
    lea = Client()
    assert f"/compte/login/?next={link()}" in lea.get(link()).text
    sign_in(lea, user, next=link())
    assert "reauthenticate" in lea.get(link()).url, "a session left open does not replace the password"
    reauthenticate(lea)
    assert "Accepter l’invitation" in lea.get(link()).text
    assert accept(client=lea).url == "/admin/"
    assert team.get_roles(user) == {Role.TRAINING_MANAGER}


def test_primary_email_of_account_cannot_create_second_account(administrator_client):
    user = factories.UserFactory(email=ADDRESS)
    invite(administrator_client)
    assert "Vous avez déjà un compte" in accept().text
    assert list(User.objects.exclude(first_name="Florence")) == [user]


def make_predecessor_account():
    """Create an account that once verified the invited e-mail address."""
    user = factories.UserFactory(email="ancien@ailleurs.invalid")
    EmailAddress.objects.create(user=user, email=ADDRESS, verified=True)
    return user


def test_accepting_invitation_revokes_access_left_by_predecessor(administrator_client):
    user = make_predecessor_account()
    lea = Client()
    predecessor_client = Client()
    invite(administrator_client)
    for client in (lea, predecessor_client):
        sign_in(client, user)
    SocialAccount.objects.create(user=user, provider="psc", uid="810000000001")
    Authenticator.objects.create(user=user, type=Authenticator.Type.RECOVERY_CODES, data={})
    reauthenticate(lea)
    accept(client=lea)
    user.refresh_from_db()
    assert team.get_roles(user) == {Role.TRAINING_MANAGER} and user.check_password(CHOSEN)
    assert (
        [user.email]
        == [email_address.email for email_address in user.emailaddress_set.filter(primary=True)]
        == [ADDRESS]
    )
    assert user.emailaddress_set.count() == 1
    assert not user.socialaccount_set.exists() and not user.authenticator_set.exists()
    assert (is_signed_in(predecessor_client), is_signed_in(lea)) == (False, True)
    assert (
        get_emails_to("ancien@ailleurs.invalid")[-1].subject == "Cette adresse a été retirée de votre compte"
    )


def test_invitation_is_refused_to_other_signed_in_user(administrator_client):
    invite(administrator_client)
    client = Client()
    user = factories.UserFactory()
    EmailAddress.objects.create(user=user, email=ADDRESS, verified=False)
    sign_in(client, user)
    page = client.get(link())
    assert "Cette invitation est pour lea.fabre@reseau.invalid" in page.text
    assert "Accepter l’invitation" not in page.text
    assert "Cette invitation est pour" in accept(client=client).text
    assert team.get_roles(user) == set()


def test_mismatched_passwords_create_no_account(administrator_client):
    invite(administrator_client)
    page = Client().post(link(), {"password1": CHOSEN, "password2": CHOSEN + "."})
    assert "Les deux mots de passe ne correspondent pas" in page.text
    assert not User.objects.filter(email=ADDRESS).exists()


def test_unattended_session_cannot_drop_second_factor_by_invitation(administrator_client):
    invite(administrator_client)
    client = Client()
    user = factories.UserFactory(email=ADDRESS)
    client.force_login(user)
    activate_totp(user)
    accept(client=client)
    assert not team.get_roles(user) and user.authenticator_set.exists()


class TestInvitationLifecycle:
    def test_invitation_expires_after_seven_days(self, administrator_client):
        invite(administrator_client)
        with time_machine.travel(timezone.now() + timedelta(days=7, minutes=1)):
            assert "Cette invitation n’est plus valable" in Client().get(link()).text
            accept()
            assert not User.objects.filter(email=ADDRESS).exists()
            client = Client()
            client.force_login(User.objects.get(first_name="Florence"))
            assert "Expirée" in get_html(client.get("/admin/equipe/"))

    def test_resending_invalidates_previous_link(self, administrator_client):
        invite(administrator_client)
        old_link = link()
        page = administrator_client.post(
            f"/admin/equipe/invitations/{get_pending_invitation().pk}/renvoyer/", follow=True
        )
        assert "L’invitation est renvoyée." in get_html(page)
        assert old_link != link()
        assert "Cette invitation n’est plus valable" in Client().get(old_link).text
        accept()
        assert User.objects.filter(email=ADDRESS).exists()

    def test_cancelled_invitation_is_rejected(self, administrator_client):
        invite(administrator_client)
        page = administrator_client.post(
            f"/admin/equipe/invitations/{get_pending_invitation().pk}/annuler/", follow=True
        )
        assert "L’invitation est annulée." in get_html(page)
        accept()
        assert not User.objects.filter(email=ADDRESS).exists()
        assert invite(administrator_client).status_code == 302

    def test_roles_end_on_date_set_in_invitation(self, administrator_client):
        end = timezone.localdate() + timedelta(days=30)
        invite(administrator_client, roles_end_on=end.isoformat())
        accept()
        user = User.objects.get(email=ADDRESS)
        assert team.get_roles(user, on=end) == {Role.TRAINING_MANAGER}
        assert team.get_roles(user, on=end + timedelta(days=1)) == set()


class TestInvitationPermissions:
    def test_invitation_cannot_grant_superuser(self, administrator_client):
        page = get_html(administrator_client.get("/admin/equipe/inviter/"))
        assert "Tous les droits" not in page
        invite(administrator_client, roles=["superuser"])
        assert not Invitation.objects.exists()

    def test_self_invitation_is_rejected(self, administrator_client, florence):
        page = invite(administrator_client, email=florence.email)
        assert "Vous ne pouvez pas vous inviter vous-même" in get_html(page)

    def test_self_invitation_with_other_email_is_rejected(self, administrator_client, florence):
        EmailAddress.objects.create(user=florence, email=ADDRESS, verified=True)
        invite(administrator_client)
        administrator_client.post(link())
        assert team.get_roles(florence) == {Role.NETWORK_ADMINISTRATOR}

    def test_superuser_cannot_accept_invitation_from_lower_rank(self, administrator_client):
        owner = factories.UserFactory(email=ADDRESS, is_superuser=True)
        invite(administrator_client)
        client = Client()
        client.force_login(owner)
        reauthenticate(client)
        assert "ses droits sont plus élevés" in accept(client=client).text
        assert not owner.role_assignments.exists()
