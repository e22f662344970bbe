"""Staff invitations, from the « Équipe » screen to the first back-office page."""

from datetime import timedelta

import pytest
import time_machine
from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.socialaccount.models import SocialAccount
from django.test import Client
from django.utils import timezone

from association.people.models import Invitation, Person, PersonEmail, User
from association.people.services import invitations
from association.people.services import staff as team
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.association.people.accounts.helpers import CHOSEN, activate_totp, reauthenticate, sign_in
from tests.cms.backoffice.helpers import get_html
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.newsletter.sending.test_after_a_restore import simulate_restore

pytestmark = pytest.mark.django_db

ADDRESS = "lea.fabre@reseau.invalid"


def invite(client, email=ADDRESS, roles=(Role.TRAINING_MANAGER,), **data):
    names = {"first_name": "Léa", "last_name": "Fabre", "email": email, "roles": list(roles)}
    return client.post("/admin/equipe/inviter/", names | data, follow=True)


def link(email=ADDRESS):
    return extract_link(get_emails_to(email)[-1], "/compte/invitation/")


def accept(email=ADDRESS, password=CHOSEN, client=None):
    client = client or Client()
    return client.post(link(email), {"password1": password, "password2": password}, follow=True)


def get_pending_invitation():
    return Invitation.objects.get(accepted_at=None, revoked_at=None)


def test_backup_restore_does_not_revive_invitations(administrator_client):
    invite(administrator_client)
    simulate_restore()
    accept()
    assert not User.objects.filter(email=ADDRESS).exists()


def test_invited_colleague_creates_account(administrator_client):
    page = invite(administrator_client)
    assert "L’invitation est envoyée." in get_html(page)
    assert "Léa Fabre" in get_html(page)
    assert "aucun serveur d’e-mail n’est configuré" in get_html(page)
    body = " ".join(get_emails_to(ADDRESS)[0].text.split())
    assert "Florence Delmas vous invite" in body
    assert "Gestion des formations" in body

    lea = Client()
    assert "votre compte sera créé avec l’adresse lea.fabre@reseau.invalid" in lea.get(link()).text
    landing_page = accept(client=lea)
    assert landing_page.request["PATH_INFO"] == "/admin/"
    assert "Bienvenue, Léa" in get_html(landing_page)
    user = User.objects.get(email=ADDRESS)
    assert [group.name for group in user.groups.all()] == ["Gestion des formations"]
    assert EmailAddress.objects.get(user=user).verified
    assert Person.objects.get(user=user).preferred_email == ADDRESS
    assert "Invitations en attente" in get_html(administrator_client.get("/admin/equipe/"))
    assert "Aucune invitation en attente" in get_html(administrator_client.get("/admin/equipe/"))


@pytest.mark.parametrize("address", [ADDRESS, "lea@ailleurs.invalid"], ids=["its own", "another"])
def test_existing_account_accepts_invitation_to_any_of_its_emails(administrator_client, address):
    user = factories.UserFactory(email=address)
    EmailAddress.objects.update_or_create(user=user, email=ADDRESS, defaults={"verified": True})
    invite(administrator_client)
    lea = Client()
    assert f"/compte/login/?next={link()}" in lea.get(link()).text
    sign_in(lea, user, next=link())
    assert "reauthenticate" in lea.get(link()).url, "a session left open does not replace the password"
    reauthenticate(lea)
    assert "Accepter l’invitation" in lea.get(link()).text
    assert accept(client=lea).request["PATH_INFO"] == "/admin/"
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


def test_email_verified_by_predecessor_creates_separate_account(administrator_client):
    former = make_predecessor_account()
    invite(administrator_client)
    accept()
    assert team.get_roles(User.objects.get(email=ADDRESS)) == {Role.TRAINING_MANAGER}
    assert not team.get_roles(former) and not former.emailaddress_set.filter(email=ADDRESS).exists()
    assert get_emails_to(former.email)[-1].subject == "Une adresse a été retirée de votre compte"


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
    assert predecessor_client.get("/espace/").status_code == 302 and lea.get("/admin/").status_code == 200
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


@pytest.mark.parametrize(
    ("password", "why"),
    [("quatorzelettre", "au moins 15"), ("toulouse-cancer-2026", "trop faciles à deviner")],
)
def test_staff_password_must_be_long(administrator_client, password, why):
    invite(administrator_client)
    assert why in accept(password=password).text
    assert not User.objects.filter(email=ADDRESS).exists()


def test_mismatched_passwords_create_no_account(administrator_client):
    invite(administrator_client)
    page = Client().post(link(), {"password1": CHOSEN, "password2": CHOSEN + "."})
    assert "Les deux mots de passe ne correspondent pas" in page.text
    assert not User.objects.filter(email=ADDRESS).exists()


def test_former_email_gets_no_personal_links_after_joining(administrator_client):
    user = make_predecessor_account()
    client = Client()
    person = factories.create_person(email=user.email, user=user)
    PersonEmail.objects.create(
        person=person,
        address="sienne@ailleurs.invalid",
        source=PersonEmail.FROM_SPACE,
        verified_at=timezone.now(),
    )
    invite(administrator_client)
    sign_in(client, user)
    reauthenticate(client)
    accept(client=client)
    assert [person_email.address for person_email in person.emails.filter(preferred=True)] == [ADDRESS]
    assert person.emails.count() == 1


def test_pending_invitation_does_not_reactivate_closed_account(administrator_client, florence):
    user = make_predecessor_account()
    invite(administrator_client)
    team.close_account(user=user, by=florence)
    assert "n’est plus valable" in accept().text


def test_unattended_session_cannot_drop_second_factor_by_invitation(administrator_client):
    invite(administrator_client)
    client = Client()
    user = factories.UserFactory(email=ADDRESS)
    client.force_login(user)
    activate_totp(user)
    accept(client=client)
    assert not team.get_roles(user) and user.authenticator_set.exists()


class TestInvitationLifecycle:
    def test_invitation_is_single_use(self, administrator_client):
        invite(administrator_client)
        accept()
        second_attempt = accept(password="une autre phrase assez longue")
        assert "Cette invitation n’est plus valable" in second_attempt.text
        assert User.objects.get(email=ADDRESS).check_password(CHOSEN)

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
        assert "L’invitation est envoyée." in get_html(invite(administrator_client))

    @pytest.mark.parametrize("action", ["renvoyer", "annuler"])
    def test_accepted_invitation_allows_no_further_action(self, administrator_client, action):
        invite(administrator_client)
        pk = get_pending_invitation().pk
        accept()
        page = administrator_client.post(f"/admin/equipe/invitations/{pk}/{action}/")
        assert "déjà été acceptée" in get_html(page)

    @pytest.mark.parametrize("fate", ["lowered", "closed", "deleted"])
    def test_invitation_is_void_once_sender_loses_permission(
        self, administrator_client, florence, create_staff_user, fate
    ):
        invite(administrator_client)
        other = create_staff_user(Role.NETWORK_ADMINISTRATOR)
        if fate == "lowered":
            team.end_role(assignment=florence.role_assignments.get(), by=other)
        elif fate == "closed":
            team.close_account(user=florence, by=other)
        else:
            florence.delete()
        page = accept()
        assert ("ne peut plus attribuer ces rôles" in get_html(page)) is (fate == "deleted"), "else cancelled"
        assert not User.objects.filter(email=ADDRESS).exists()

    def test_roles_end_on_date_set_in_invitation(self, administrator_client):
        end = timezone.localdate() + timedelta(days=30)
        invite(administrator_client, roles_end_on=end.isoformat())
        accept()
        user = User.objects.get(email=ADDRESS)
        assert team.get_roles(user, on=end) == {Role.TRAINING_MANAGER}
        assert team.get_roles(user, on=end + timedelta(days=1)) == set()

    def test_key_is_not_stored_in_plain_text(self, administrator_client):
        invite(administrator_client)
        key = link().rstrip("/").rpartition("/")[2]
        assert key not in str(Invitation.objects.values().get())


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

    def test_duplicate_invitation_is_rejected(self, administrator_client):
        invite(administrator_client)
        assert "est déjà en attente pour cette adresse" in get_html(
            invite(administrator_client, email=ADDRESS.upper())
        )
        assert len(get_emails_to(ADDRESS)) == 1

    def test_invitation_without_role_or_with_past_date_is_rejected(self, administrator_client):
        invite(administrator_client, roles=[])
        page = invite(administrator_client, roles_end_on="2020-01-01")
        assert "déjà passée" in get_html(page)
        assert not Invitation.objects.exists()

    def test_superuser_cannot_accept_invitation_from_lower_rank(self, administrator_client):
        owner = factories.UserFactory(email=ADDRESS, is_superuser=True)
        invite(administrator_client)
        client = Client()
        client.force_login(owner)
        reauthenticate(client)
        assert "ses droits sont plus élevés" in accept(client=client).text
        assert not owner.role_assignments.exists()


def test_invitation_is_logged_with_ids_only(administrator_client, florence):
    invite(administrator_client)
    entry = AuditEntry.objects.get(action="people.invite")
    assert entry.user == florence
    assert ADDRESS not in str(entry.data)
    accept()
    assert AuditEntry.objects.filter(action="people.grant_role").exists()


def test_link_replaced_during_use_is_rejected(administrator_client, florence, monkeypatch):
    invite(administrator_client)
    invitation = get_pending_invitation()
    invitations.resend_invitation(invitation=invitation, by=florence)
    monkeypatch.setattr(
        invitations, "find_invitation", lambda key: invitation
    )  # Simulate a read made just before the resend.
    with pytest.raises(BusinessRuleError, match="n’est plus valable"):
        invitations.accept_invitation(key="la première", password=CHOSEN)
