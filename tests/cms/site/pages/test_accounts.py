"""Tests of the account pages: French text, site layout, and no account enumeration."""

from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import UserFactory


def test_wrong_credentials_show_an_alert(client, site):
    page = client.post("/compte/login/", {"login": "a@exemple.invalid", "password": "faux"})
    assert page.status_code == 200
    assert 'role="alert"' in page.text


def test_password_is_reset_by_email(client, site):
    user = UserFactory()
    client.post("/compte/password/reset/", {"email": user.email})
    (message,) = get_emails_to(user.email)
    assert "Choisir un nouveau mot de passe" in message.subject
    link = extract_link(message, "/compte/password/reset/")
    form = client.get(link, follow=True)
    assert "Nouveau mot de passe" in form.text
    new_password = "une autre phrase de passe"
    client.post(form.request["PATH_INFO"], {"password1": new_password, "password2": new_password})
    user.refresh_from_db()
    assert user.check_password(new_password)


def test_unknown_email_gets_same_page(client, site):
    known = client.post("/compte/password/reset/", {"email": UserFactory().email}, follow=True)
    unknown = client.post("/compte/password/reset/", {"email": "inconnu@exemple.invalid"}, follow=True)
    assert known.status_code == unknown.status_code == 200
    assert known.request["PATH_INFO"] == unknown.request["PATH_INFO"]
    assert "Aucun compte n’est associé" in get_emails_to("inconnu@exemple.invalid")[0].text


def test_invalid_reset_link_shows_helpful_error(client, site):
    page = client.get("/compte/password/reset/key/1-abc/", follow=True)
    assert "Ce lien n’est plus valable" in page.text
