"""Tests of Pro Santé Connect sign-in, against a local fake that is as strict as the real service."""

import re
import time
from urllib.parse import parse_qs, urlsplit

import pytest
import requests
from allauth.account.models import EmailAddress
from allauth.socialaccount.adapter import get_adapter
from allauth.socialaccount.models import SocialAccount
from cryptography.hazmat.primitives.asymmetric import rsa
from django.test import Client

from association.people.accounts.openid_connect import log_failure
from association.people.accounts.psc.adapter import SocialAccountAdapter
from association.people.accounts.psc.claims import NotAProfessional, parse_psc_identity
from association.people.models import Person, User
from association.people.services import own_profile
from cms.backoffice.roles import Role
from cms.settings.identity import get_sign_in_hosts
from tests import factories
from tests.association.people.accounts.fake_psc import NUMBER, build_claims
from tests.association.people.accounts.helpers import (
    activate_totp,
    confirm_email,
    get_totp_code,
    is_signed_in,
    reauthenticate,
    sign_in,
)
from tests.association.people.accounts.psc_helpers import (
    LOGIN,
    authorize_at_psc,
    link_psc_card,
    sign_in_with_psc,
)
from tests.cms.mail.helpers import get_emails_to

pytestmark = pytest.mark.django_db

#: Authorisation parameters that a crafted URL tries to pass to the provider.
TYPED = "redirect_uri%3Dhttps%253A%252F%252Fevil.example%26acr_values%3Dnone"
ADDRESS = "anne.martin@chu.invalid"


def submit_email(client, address=ADDRESS):
    names = {"first_name": "Anne", "last_name": "Martin"}
    return client.post("/compte/tiers/signup/", names | {"email": address}, follow=True)


def create_matching_account(number=NUMBER, **fields):
    """Return an account named as in the fake provider's claims, whose person has the RPPS number."""
    user = factories.UserFactory(first_name="Anne", last_name="Martin")
    return factories.create_person(rpps=number, user=user, **fields).user


def assert_psc_callback_refused(client, path, why="Connexion impossible"):
    """Check that the callback signs nobody in and shows the reason."""
    assert why in client.get(path, follow=True).text
    assert not is_signed_in(client)
    assert not SocialAccount.objects.exists()


def test_same_card_in_two_browsers_creates_one_account(psc_provider):
    first = Client()
    second = Client()
    for browser in (first, second):
        browser.get(authorize_at_psc(browser))
    submit_email(first)
    assert "vient d’être créé" in submit_email(second, "autre@chu.invalid").text
    assert User.objects.count() == 1


class TestPscEntryPoint:
    def test_psc_is_hidden_when_not_configured(self, client, site):
        assert "Pro Santé Connect" not in client.get("/compte/login/").text
        assert client.get(LOGIN).status_code == 404
        assert client.get(f"{LOGIN}callback/?code=1&state=2").status_code == 404

    def test_psc_button_is_shown_and_requires_post(self, client, psc_provider):
        """A link from another site must not start a sign-in (login CSRF)."""
        assert "Pro Santé Connect" in client.get("/compte/login/").text
        assert client.get(LOGIN).status_code == 200
        assert psc_provider.asked == []

    @pytest.mark.parametrize("typed", ["", f"?scope=email&auth_params={TYPED}"])
    def test_authorization_request_ignores_query_string(self, client, psc_provider, typed):
        authorize_at_psc(client, LOGIN + typed)
        (params,) = psc_provider.visits
        assert set(params["scope"].split()) == {"openid", "scope_all"}
        assert params["acr_values"] == "eidas1"
        assert params["redirect_uri"] == "http://testserver/compte/oidc/psc/login/callback/"
        assert len(params["nonce"]) > 20

    def test_provider_outage_shows_error_message(self, client, psc_provider):
        psc_provider.is_down = True
        page = client.post(LOGIN)
        assert page.status_code in (200, 401)
        assert "Connexion impossible" in page.text

    def test_provider_outage_during_callback_shows_error_message(self, client, psc_provider):
        callback_url = authorize_at_psc(client)
        psc_provider.is_down = True
        assert "Connexion impossible" in client.get(callback_url).text

    @pytest.mark.parametrize(("sandbox", "host"), [(False, "esw"), (True, "bas.psc")])
    def test_csp_allows_form_redirect_to_provider(self, sandbox, host):
        setup = {"client_id": "x", "sandbox": sandbox, "discovery": ""}
        hosts = get_sign_in_hosts(**setup)
        assert hosts == [f"https://auth.{host}.esante.gouv.fr", f"https://wallet.{host}.esante.gouv.fr"]
        assert get_sign_in_hosts(**setup | {"client_id": ""}) == []


class TestKnownPerson:
    def test_linked_card_signs_in_to_existing_account(self, client, psc_provider):
        user = create_matching_account()
        assert_psc_callback_refused(client, authorize_at_psc(client), "reliez Pro Santé Connect")
        link_psc_card(user)
        for client in (Client(), Client()):
            sign_in_with_psc(client)
            assert is_signed_in(client)
            assert int(client.session["_auth_user_id"]) == user.pk
        assert "Pro Santé Connect" in get_emails_to(user.email)[0].text
        assert SocialAccount.objects.count() == 1

    def test_removed_card_is_refused_until_linked_again(self, client, psc_provider):
        user = link_psc_card(create_matching_account())
        sign_in_with_psc(client)
        reauthenticate(client)
        client.post("/compte/tiers/", {"account": SocialAccount.objects.get().pk})
        other_client = Client()
        assert_psc_callback_refused(
            other_client, authorize_at_psc(other_client), "reliez Pro Santé Connect dans « Sécurité »"
        )
        sign_in_with_psc(client, process="connect")
        sign_in_with_psc(other_client)
        assert int(other_client.session["_auth_user_id"]) == user.pk

    def test_a_closed_account_stays_closed(self, client, psc_provider):
        user = link_psc_card(create_matching_account())
        User.objects.filter(pk=user.pk).update(is_active=False)
        page = sign_in_with_psc(client)
        assert "n’est plus actif" in page.text
        assert not is_signed_in(client)

    def test_number_claimed_by_colleague_goes_to_card_holder(self, client, psc_provider):
        """The card holder must neither enter the colleague's account nor be prevented from signing up."""
        stranger = factories.create_person(user=factories.UserFactory())
        own_profile.edit_own_profile(person=stranger, user=stranger.user, rpps=NUMBER)
        assert "Terminer votre inscription" in sign_in_with_psc(client).text
        submit_email(client)
        confirm_email(client, ADDRESS)
        assert Person.objects.get(rpps=NUMBER).user.email == ADDRESS
        stranger.refresh_from_db()
        assert stranger.rpps is None and stranger.user.email != ADDRESS

    def test_impostor_with_same_name_and_number_does_not_block_card_holder(self, client, psc_provider):
        """Names and RPPS numbers are public in the Annuaire Santé."""
        thief = factories.UserFactory(first_name="Anne", last_name="Martin")
        person = factories.create_person(first_name="Anne", last_name="Martin", user=thief)
        own_profile.edit_own_profile(person=person, user=thief, rpps=NUMBER)
        page = sign_in_with_psc(client)
        assert "Terminer votre inscription" in page.text
        assert "Un compte à votre nom porte déjà ce numéro RPPS" in page.text
        submit_email(client)
        confirm_email(client, ADDRESS)
        assert Person.objects.get(rpps=NUMBER).user.email == ADDRESS

    def test_number_entered_by_staff_on_wrong_record_gives_no_access(self, client, psc_provider):
        """Otherwise staff with a card could enter any account by putting their own number on its record."""
        member = factories.UserFactory(first_name="Odile", last_name="Gleizes")
        factories.create_person(rpps=NUMBER, user=member, first_name="Anne", last_name="Martin")
        assert_psc_callback_refused(client, authorize_at_psc(client), "Un compte porte déjà ce numéro RPPS")


class TestNewPerson:
    def test_psc_sign_up_requires_confirmed_email(self, client, psc_provider):
        page = sign_in_with_psc(client)
        assert "Terminer votre inscription" in page.text
        submit_email(client)
        assert not is_signed_in(client)
        assert not Person.objects.exists()
        confirm_email(client, ADDRESS)
        person = Person.objects.get()
        assert (person.rpps, person.user.email, person.last_name) == (NUMBER, ADDRESS, "Martin")
        sign_in_with_psc(client)
        assert is_signed_in(client)

    def test_only_minimal_claims_are_stored(self, client, psc_provider):
        sign_in_with_psc(client)
        submit_email(client)
        stored = str(SocialAccount.objects.get().extra_data)
        assert NUMBER in stored
        assert "HOPITAL" not in stored
        assert "otherIds" not in stored

    @pytest.mark.parametrize("verified", [True, False])
    def test_email_from_provider_is_not_trusted(self, client, psc_provider, verified):
        owner = factories.UserFactory(email=ADDRESS)
        psc_provider.person = build_claims(email=ADDRESS, email_verified=verified)
        page = sign_in_with_psc(client)
        assert "Terminer votre inscription" in page.text
        assert ADDRESS not in page.text
        submit_email(client, "autre@chu.invalid")
        assert EmailAddress.objects.get(email=ADDRESS).user == owner
        assert not EmailAddress.objects.get(email="autre@chu.invalid").verified

    def test_existing_account_email_is_not_disclosed(self, client, psc_provider):
        owner = factories.UserFactory(email=ADDRESS)
        sign_in_with_psc(client)
        page = submit_email(client)
        assert "Confirmez votre adresse" in page.text
        assert "Vous avez déjà un compte" in get_emails_to(ADDRESS)[0].subject
        assert not SocialAccount.objects.filter(user=owner).exists()


class TestLinkingExistingAccount:
    def join(self, client, user):
        sign_in(client, user)
        reauthenticate(client)
        return sign_in_with_psc(client, process="connect")

    def test_card_is_not_linked_to_user_who_signed_in_meanwhile(self, client, psc_provider):
        """On a shared computer, a colleague has left a tab open at the provider."""
        callback_url = authorize_at_psc(client, process="connect")
        sign_in(client, factories.UserFactory())
        reauthenticate(client)
        assert "Un autre compte était ouvert" in client.get(callback_url, follow=True).text
        assert not SocialAccount.objects.exists()

    def test_card_with_other_rpps_number_than_record_is_refused(self, client, psc_provider):
        person = factories.create_person(user=factories.UserFactory(), rpps="10000000006")
        page = self.join(client, person.user)
        assert "un autre numéro RPPS" in page.text
        assert not SocialAccount.objects.exists()
        person.refresh_from_db()
        assert person.rpps == "10000000006"

    def test_card_linked_to_another_account_is_refused(self, client, psc_provider):
        owner = link_psc_card(create_matching_account())
        other = factories.UserFactory()
        page = self.join(client, other)
        assert "déjà relié à un autre compte" in page.text
        assert SocialAccount.objects.get().user == owner

    def test_linking_requires_reauthentication_before_redirect(self, client, psc_provider):
        """Otherwise an attacker could leave a callback pending until the owner enters the password."""
        sign_in(client, factories.UserFactory())
        page = client.post(LOGIN, {"process": "connect"}, follow=True)
        assert "Confirmez votre identité" in page.text
        assert "socialaccount_states" not in client.session

    def test_card_cannot_be_unlinked_from_account_without_password(self, client, psc_provider):
        sign_in_with_psc(client)
        submit_email(client)
        confirm_email(client, ADDRESS)
        sign_in_with_psc(client)
        social_account = SocialAccount.objects.get()
        page = client.post("/compte/tiers/", {"account": social_account.pk})
        assert page.status_code == 200
        assert SocialAccount.objects.exists()


class TestRefusedIdentities:
    @pytest.mark.parametrize(
        ("claim_overrides", "why"),
        [
            ({"SubjectRefPro": {"exercices": []}}, "Aucun exercice professionnel"),
            ({"SubjectRefPro": {}}, "Aucun exercice professionnel"),
            ({"SubjectRefPro": None}, "Aucun exercice professionnel"),
            ({"SubjectRefPro": "médecin"}, "Aucun exercice professionnel"),
            ({"SubjectRefPro": {"exercices": ["médecin"]}}, "Aucun exercice professionnel"),
            ({"SubjectNameID": ""}, "pas fourni de numéro RPPS"),
            ({"SubjectNameID": None}, "pas fourni de numéro RPPS"),
            ({"SubjectNameID": 899700024450}, "pas fourni de numéro RPPS"),
            ({"SubjectNameID": NUMBER}, "pas fourni de numéro RPPS"),
            ({"SubjectNameID": f"9{NUMBER}"}, "pas fourni de numéro RPPS"),
            ({"SubjectNameID": "3B0123456789"}, "pas fourni de numéro RPPS"),
            ({"SubjectNameID": "899700024451"}, "pas valable"),
            ({"SubjectNameID": "8997000244٥٠"}, "pas valable"),
        ],
    )
    def test_identity_without_professional_claims_is_refused(self, claim_overrides, why):
        with pytest.raises(NotAProfessional, match=why):
            parse_psc_identity(build_claims() | claim_overrides)

    def test_visitor_is_told_why(self, client, psc_provider):
        create_matching_account()
        psc_provider.userinfo = {"SubjectRefPro": None}
        assert_psc_callback_refused(client, authorize_at_psc(client), "Aucun exercice professionnel")


class TestTampering:
    @pytest.fixture(autouse=True)
    def known(self, psc_provider):
        return create_matching_account()

    @pytest.fixture(autouse=True)
    def failures(self, monkeypatch):
        """Record why each sign-in failed, because the visitor is shown the same page whatever the reason."""
        failures = []
        log_failure = SocialAccountAdapter.on_authentication_error

        def record(adapter, request, provider, error=None, exception=None, extra_context=None):
            is_state_unknown = not exception and "state_id" in (extra_context or {})
            failures.append(
                "unknown state" if is_state_unknown else f"{exception} {exception and exception.__cause__}"
            )
            log_failure(adapter, request, provider, error, exception, extra_context)

        monkeypatch.setattr(SocialAccountAdapter, "on_authentication_error", record)
        return failures

    @pytest.fixture
    def assert_refused(self, client, failures):
        def check(callback_url, reason):
            assert_psc_callback_refused(client, callback_url)
            assert len(failures) == 1
            assert reason in failures[0]

        return check

    @pytest.mark.parametrize("state", ["", "&state=invente"])
    def test_missing_or_wrong_state_is_refused(self, client, state, assert_refused):
        code = parse_qs(urlsplit(authorize_at_psc(client)).query)["code"][0]
        assert_refused(f"{LOGIN}callback/?code={code}{state}", "unknown state")

    def test_another_users_callback_is_refused(self, assert_refused):
        """The victim's browser opens a callback URL that holds the attacker's code and state."""
        assert_refused(authorize_at_psc(Client()), "unknown state")

    def test_replayed_callback_is_refused(self, client, assert_refused):
        callback_url = authorize_at_psc(client)
        client.get(callback_url)
        client.post("/compte/logout/")
        SocialAccount.objects.all().delete()
        assert_refused(callback_url, "unknown state")

    def test_code_from_another_session_is_refused(self, client, assert_refused):
        """With PKCE, a stolen code is useless without the code verifier of the session that requested it."""
        stolen = parse_qs(urlsplit(authorize_at_psc(Client())).query)["code"][0]
        state = parse_qs(urlsplit(authorize_at_psc(client)).query)["state"][0]
        assert_refused(f"{LOGIN}callback/?code={stolen}&state={state}", "invalid_grant")

    @pytest.mark.parametrize(
        ("token", "reason"),
        [
            ({"nonce": ""}, "not made for this visit"),
            ({"nonce": "d-une-autre-visite"}, "not made for this visit"),
            ({"nonce": None}, "not made for this visit"),
            ({"aud": "quelqu-un-d-autre"}, "Audience doesn't match"),
            ({"aud": ["maillage", "autre"], "azp": "autre"}, "made for another client"),
            ({"aud": ["maillage", "autre"]}, "made for another client"),
            ({"iss": "https://evil.example"}, "Invalid issuer"),
            ({"exp": 1}, "Signature has expired"),
            ({"sub": "un autre"}, "not about the subject"),
        ],
    )
    def test_id_token_with_invalid_claim_is_refused(
        self, client, psc_provider, token, reason, assert_refused
    ):
        psc_provider.tokens = token
        assert_refused(authorize_at_psc(client), reason)

    @pytest.mark.parametrize(("claim", "seconds"), [("iat", 50), ("nbf", 50), ("exp", -40)])
    def test_clocks_may_differ_by_a_minute(self, client, psc_provider, failures, claim, seconds):
        psc_provider.tokens = {claim: int(time.time()) + seconds}
        assert client.get(authorize_at_psc(client)).status_code == 302
        assert failures == []

    def test_log_gives_a_larger_difference_between_clocks(self, client, psc_provider, assert_refused, caplog):
        psc_provider.tokens = {"iat": int(time.time()) + 95}
        assert_refused(authorize_at_psc(client), "not yet valid")
        assert re.search(r"OpenID sign-in failed: .* dated \+\d\d s from this server's clock", caplog.text)

    def test_token_just_expired_is_accepted_only_once(self, client, psc_provider, assert_refused):
        psc_provider.tokens = {"exp": int(time.time()) - 20, "jti": "unique"}
        first = Client()
        first.get(authorize_at_psc(first))
        assert_refused(authorize_at_psc(client), "already used")

    def test_log_has_the_code_of_a_refusal_but_no_free_text_or_token(self, client, caplog):
        state = parse_qs(urlsplit(authorize_at_psc(client)).query)["state"][0]
        client.get(
            f"{LOGIN}callback/", {"state": state, "error": "access_denied", "error_description": "Anne"}
        )
        log_failure(f"invalid_grant: {'eyJ0.' * 10} has expired")
        reasons = [message.rpartition(": ")[2] for message in caplog.messages if "OpenID" in message]
        assert reasons == ["it answered access_denied.", "*** has expired"]

    def test_id_token_signed_with_another_key_is_refused(self, client, psc_provider, assert_refused):
        psc_provider.signing_key = rsa.generate_private_key(public_exponent=65537, key_size=2048)
        assert_refused(authorize_at_psc(client), "Signature verification failed")

    def test_discovery_document_of_another_issuer_is_refused(self, client, psc_provider, failures):
        psc_provider.configured = {"issuer": "https://evil.example"}
        assert client.post(LOGIN).status_code != 302
        assert psc_provider.visits == []
        assert "of another issuer" in failures[0]

    def test_requests_to_provider_do_not_follow_redirects(self, client, psc_provider):
        redirecting_url = client.post(LOGIN).headers["Location"]
        with pytest.raises(requests.TooManyRedirects):
            get_adapter().get_requests_session().get(redirecting_url)

    def test_userinfo_with_another_subject_is_refused(self, client, psc_provider, assert_refused):
        psc_provider.userinfo = {"sub": "f:550dc1c8:quelqu-un"}
        assert_refused(authorize_at_psc(client), "not about the subject")

    def test_cancelled_authorization_signs_nobody_in(self, client):
        client.post(LOGIN)
        state = next(iter(client.session["socialaccount_states"]))
        page = client.get(f"{LOGIN}callback/?error=access_denied&state={state}", follow=True)
        assert "Vous avez annulé la connexion" in page.text


def test_staff_still_need_second_factor(client, psc_provider, create_staff_user, require_second_factor):
    """An eidas1 sign-in counts as one factor; the site's own second factor is the other."""
    user = create_staff_user(Role.TRAINING_MANAGER, first_name="Anne", last_name="Martin")
    link_psc_card(factories.create_person(rpps=NUMBER, user=user).user)
    activate_totp(user)
    sign_in_with_psc(client)
    assert not is_signed_in(client)
    client.post("/compte/second-facteur/authenticate/", {"code": get_totp_code()})
    assert client.get("/admin/").status_code == 200


def test_staff_without_second_factor_must_set_one_up(
    client, psc_provider, create_staff_user, require_second_factor
):
    user = create_staff_user(Role.TRAINING_MANAGER, first_name="Anne", last_name="Martin")
    link_psc_card(factories.create_person(rpps=NUMBER, user=user).user)
    sign_in_with_psc(client)
    assert client.get("/admin/").headers["Location"] == "/compte/second-facteur/requis/"


def test_only_expected_provider_endpoints_are_requested(client, psc_provider):
    create_matching_account()
    sign_in_with_psc(client)
    assert set(psc_provider.asked) <= {
        "/.well-known/wallet-openid-configuration",
        "/auth",
        "/token",
        "/userinfo",
        "/certs",
    }
