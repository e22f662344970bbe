"""Self-service sign-up, and linking of the account to a person by verified e-mail address."""

import pytest
from allauth.account.models import EmailAddress
from django.test import Client

from association.people.models import Person, User
from tests import factories
from tests.association.people.accounts.helpers import CHOSEN, PASSWORD, confirm_email, sign_up
from tests.cms.mail.helpers import extract_link, get_emails_to

pytestmark = pytest.mark.django_db

ADDRESS = "anne.martin@chu.invalid"


def sign_in(client, email=ADDRESS):
    return client.post("/compte/login/", {"login": email, "password": CHOSEN})


def test_account_is_usable_after_email_confirmation(client, site):
    assert sign_up(client, ADDRESS).status_code == 302
    assert sign_in(client).headers["Location"] == "/compte/confirm-email/"
    confirm_email(client, ADDRESS)
    assert sign_in(client).headers["Location"] == "/espace/"
    assert "Bonjour, Anne Martin" in client.get("/espace/").text


@pytest.mark.parametrize("name", ["Votre compte est suspendu https://evil.example", "evil.example/compte"])
def test_name_containing_an_address_is_rejected(client, site, name):
    """E-mails begin with the name and go to whichever address was entered."""
    page = sign_up(client, ADDRESS, first_name=name)
    assert "ni adresse ni chiffre" in page.text
    assert not User.objects.exists()


def test_sign_up_links_to_existing_person(client, site):
    person = factories.create_person(first_name="Anne", last_name="Martin-Roques", email=ADDRESS)
    sign_up(client, ADDRESS)
    confirm_email(client, ADDRESS)
    person.refresh_from_db()
    assert person.user.email == ADDRESS
    assert person.emails.get().verified_at is not None
    assert Person.objects.count() == 1


def test_email_owner_does_not_confirm_account_created_by_stranger(client, site):
    """Whoever chose the password must not gain access to the record of the address's owner."""
    person = factories.create_person(email=ADDRESS)
    sign_up(client, ADDRESS)
    assert "Connectez-vous dans ce navigateur" in confirm_email(Client(), ADDRESS).text
    person.refresh_from_db()
    assert person.user is None
    assert sign_in(client).headers["Location"] == "/compte/confirm-email/"


def test_confirmation_in_another_browser_requires_sign_in(client, site):
    sign_up(client, ADDRESS)
    elsewhere = Client()
    sign_in(elsewhere)
    confirm_email(elsewhere, ADDRESS)
    assert sign_in(elsewhere).headers["Location"] == "/espace/"


NEXT_URL = "/espace/formation/session/7/"


def test_next_url_survives_email_confirmation(client, site):
    sign_up(client, ADDRESS, next=NEXT_URL)
    link = extract_link(get_emails_to(ADDRESS)[0], "/compte/confirm-email/")
    response = client.post(link)
    assert response.headers["Location"] == NEXT_URL, "with the password given once"
    assert client.get("/espace/").status_code == 200


def test_next_url_survives_confirmation_on_another_device(client, site):
    sign_up(client, ADDRESS, next=NEXT_URL)
    telephone = Client()
    response = telephone.post(extract_link(get_emails_to(ADDRESS)[0], "/compte/confirm-email/"))
    assert response.headers["Location"] == NEXT_URL
    credentials = {"login": ADDRESS, "password": CHOSEN, "next": NEXT_URL}
    assert telephone.post("/compte/login/", credentials).headers["Location"] == NEXT_URL
    assert telephone.get("/espace/").status_code == 200


def test_signing_in_to_own_account_does_not_confirm_another(client, site):
    """The link belongs to a stranger's account, which must gain nothing from this sign-in."""
    sign_up(client, ADDRESS)
    owner_client = Client()
    confirm_email(owner_client, ADDRESS)
    owner_client.post("/compte/login/", {"login": factories.UserFactory().email, "password": PASSWORD})
    assert not EmailAddress.objects.get(email=ADDRESS).verified


def test_next_url_survives_password_reset(client, site):
    user = factories.UserFactory()
    page = client.get("/compte/login/", {"next": NEXT_URL})
    assert "/compte/password/reset/?next=%2Fespace" in page.text
    response = client.post("/compte/password/reset/", {"email": user.email, "next": NEXT_URL})
    assert response.headers["Location"] == "/compte/password/reset/done/"
    form = client.get(extract_link(get_emails_to(user.email)[0], "/compte/password/reset/key/"), follow=True)
    data = {"password1": CHOSEN, "password2": CHOSEN, "next": form.context["redirect_field_value"]}
    assert client.post(form.request["PATH_INFO"], data).headers["Location"] == NEXT_URL


def test_sign_up_accepts_single_name(client, site):
    sign_up(client, ADDRESS, first_name="", last_name="Suharto")
    confirm_email(client, ADDRESS)
    assert str(Person.objects.get()) == "Suharto"


@pytest.mark.parametrize("known", [True, False])
def test_sign_up_does_not_reveal_existing_accounts(client, site, known):
    if known:
        factories.UserFactory(email=ADDRESS)
    response = sign_up(client, ADDRESS)
    assert (response.status_code, response.headers["Location"]) == (302, "/compte/confirm-email/")
    subject = "Vous avez déjà un compte" if known else "Confirmez votre adresse e-mail"
    assert [message.subject for message in get_emails_to(ADDRESS)] == [subject]
    assert User.objects.filter(email=ADDRESS).count() == 1


@pytest.mark.parametrize(
    ("password", "reason"),
    [
        ("court", "au minimum 12"),
        ("123456789012345", "entièrement numérique"),
        ("cancer-occitanie-1", "mots trop faciles à deviner"),
        ("anne.martin@chu", "semblable"),
        ("x" * 129, "trop long"),
    ],
)
def test_a_weak_password_is_refused_in_french(client, site, password, reason):
    page = sign_up(client, ADDRESS, password)
    assert reason in page.text
    assert not User.objects.exists()


def test_requests_by_strangers_do_not_lock_out_email_owner(site, set_rate_limit):
    set_rate_limit("mailbox", "1/d/key")
    for number in range(3):
        sign_up(Client(), f"anne.martin+{number}@chu.invalid")
    sign_up(Client(), ADDRESS)
    assert get_emails_to(ADDRESS)[0].state == "queued"
