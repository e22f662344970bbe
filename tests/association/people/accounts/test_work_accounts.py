"""Tests of which account a work identity opens. tests/browser/test_work_account.py uses a real provider."""

import pytest
from allauth.core.context import request_context
from allauth.core.exceptions import ImmediateHttpResponse
from allauth.socialaccount.adapter import get_adapter
from allauth.socialaccount.models import SocialAccount
from django.contrib.auth.models import AnonymousUser
from django.core.exceptions import ImproperlyConfigured, ValidationError
from django.test import RequestFactory

from association.people.accounts import work_accounts
from association.people.models import User
from association.people.services import invitations
from association.people.services.staff import revoke_access
from cms.backoffice.roles import Role
from cms.settings.identity import add_work_provider, get_psc_providers
from tests.association.people.accounts.helpers import is_signed_in, sign_in
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db
ISSUER = "https://login.microsoftonline.com/aaaabbbb-0000-cccc-1111-dddd2222eeee/v2.0"
EMAIL = "lea@reseau.invalid"


def configure_provider(settings, issuer=ISSUER, client_id="maillage", secret="secret"):
    settings.OIDC_ISSUER = issuer
    settings.OIDC_CLIENT_ID = client_id
    settings.SOCIALACCOUNT_PROVIDERS = add_work_provider(
        {}, issuer=issuer, client_id=client_id, secret=secret
    )


@pytest.fixture
def lea(site, create_staff_user, settings):
    configure_provider(settings)
    return create_staff_user(Role.TRAINING_MANAGER, email=EMAIL)


def identify(sub="AAAA-lea", **claims):
    """Return the account that claims shaped like Entra ID's open, or the text of the refusal."""
    request = RequestFactory().get("/")
    request.user = AnonymousUser()
    request.session = {}
    with request_context(request):
        provider = get_adapter().get_provider(request, "equipe")
        token = {"sub": sub, "aud": provider.app.client_id, "nonce": "n", "email": EMAIL, "xms_edov": True}
        response = {"id_token": token | claims, "userinfo": {"sub": sub, "email": EMAIL}}
        login = provider.sociallogin_from_response(request, response)
        login.state["nonce"] = "n"
        login.lookup()
        try:
            get_adapter().pre_social_login(request, login)
        except ImmediateHttpResponse as refusal:
            return refusal.response.text
    return login.user


def test_address_counts_only_the_first_time_and_then_the_subject(lea):
    assert identify() == lea
    assert get_emails_to(EMAIL)[-1].subject == "Compte professionnel relié à votre compte"
    assert identify(email="nouveau.nom@reseau.invalid", xms_edov=False) == lea
    assert "ne donne accès à aucun compte" in identify(sub="a newcomer with her former address")
    revoke_access(user=lea)
    assert identify(sub="her new work account") == lea


@pytest.mark.parametrize(
    "claims", [{"xms_edov": False}, {"xms_edov": None}, {"xms_edov": "0"}, {"email": None}]
)
def test_address_that_the_provider_does_not_vouch_for_opens_nothing(lea, claims):
    assert "pas transmis d’adresse e-mail vérifiée" in identify(preferred_username=EMAIL, **claims)
    assert not SocialAccount.objects.exists()


def test_only_a_verified_address_of_a_staff_account_is_linked(lea):
    lea.emailaddress_set.create(email="ajoutee@reseau.invalid")
    emails = [UserFactory().email, "inconnu@reseau.invalid", "ajoutee@reseau.invalid"]
    accounts = User.objects.count()
    for email in emails:
        assert "ne donne accès à aucun compte" in identify(email=email)
    assert (User.objects.count(), SocialAccount.objects.count()) == (accounts, 0)


def test_closed_account_and_former_staff_are_refused(lea):
    identify()
    User.objects.filter(pk=lea.pk).update(is_active=False)
    assert "Votre compte est fermé" in identify()
    User.objects.filter(pk=lea.pk).update(is_active=True)
    lea.groups.clear()
    assert "n’a plus de rôle" in identify()
    assert not work_accounts.must_use_work_account(User.objects.get(pk=lea.pk))


def test_new_registration_at_the_provider_links_again(lea, settings):
    identify()
    configure_provider(settings, client_id="another registration")
    assert "ne donne accès à aucun compte" in identify(email="homonyme@reseau.invalid")
    assert identify(sub="another pairwise subject") == lea


def test_link_survives_the_invitation_to_another_role(lea, create_staff_user):
    identify()
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    names = {"first_name": "Léa", "last_name": "Roux"}
    invitations.invite(email=EMAIL, roles=[Role.COMMUNICATION_OFFICER], by=administrator, **names)
    key = extract_link(get_emails_to(EMAIL)[-1], "/compte/invitation/").split("/")[-2]
    invitations.join_with_account(key=key, user=lea, password="une longue phrase que nul ne devine")
    assert work_accounts.must_use_work_account(lea)


def test_staff_cannot_remove_their_own_link(lea):
    identify()
    with pytest.raises(ValidationError, match="Seule l’administration"):
        get_adapter().validate_disconnect(lea.socialaccount_set.get(), [])


def test_password_opens_a_linked_account_only_once_the_provider_is_switched_off(client, lea, settings):
    identify()
    sign_in(client, lea)
    assert not is_signed_in(client)
    configure_provider(settings, issuer="")
    sign_in(client, lea)
    assert is_signed_in(client)


def test_provider_that_is_down_gets_a_page_and_a_log_entry(client, psc_provider, settings, caplog):
    configure_provider(settings, issuer=psc_provider.discovery)
    psc_provider.is_down = True
    assert (
        "service de connexion de votre employeur ne répond pas"
        in client.post("/compte/oidc/equipe/login/").text
    )
    assert "OpenID sign-in failed" in caplog.text


@pytest.mark.parametrize(
    ("issuer", "secret", "message"),
    [
        ("https://login.microsoftonline.com/common/v2.0", "s", "locataire"),
        ("https://login.microsoftonline.com/Organizations/v2.0", "s", "locataire"),
        ("https://login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad/v2.0", "s", "locataire"),
        ("http://sso.reseau.invalid", "s", "https://"),
        (ISSUER, "", "OIDC_CLIENT_SECRET"),
    ],
)
def test_unsafe_or_incomplete_settings_are_refused(issuer, secret, message):
    with pytest.raises(ImproperlyConfigured, match=message):
        add_work_provider({}, issuer=issuer, client_id="maillage", secret=secret)


def test_both_providers_can_be_offered():
    psc = get_psc_providers(client_id="c", secret="s", sandbox=False, discovery="")
    apps = add_work_provider(psc, issuer=ISSUER, client_id="c", secret="s")["openid_connect"]["APPS"]
    assert [app["provider_id"] for app in apps] == ["psc", "equipe"]
