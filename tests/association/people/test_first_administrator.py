"""Tests of the one-time setup link that creates the first administrator."""

from io import StringIO

import pytest
from django.core.management import call_command
from wagtail.models import Page

from association.people.models import User
from tests.cms.backoffice.helpers import get_html
from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
GOOD = "une-phrase-assez-longue"


def run_setup_command(**options):
    out = StringIO()
    call_command("create_first_administrator", stdout=out, **options)
    return out.getvalue()


@shared_fixture
def path():
    return run_setup_command(verbosity=0).splitlines()[-1].removeprefix("http://testserver")


def setup_form_data(email="Direction@Reseau.invalid", password=GOOD, again=None):
    names = {"first_name": "Florence", "last_name": "Delmas"}
    return names | {"email": email, "password1": password, "password2": again or password}


def test_setup_link_creates_first_account_once(client, path):
    assert "Créer mon compte" in get_html(client.get(path))
    assert client.post(path, setup_form_data()).url == "/admin/"
    user = User.objects.get(email="direction@reseau.invalid")
    assert client.session["_auth_user_id"] == str(user.pk)
    assert user.is_superuser
    assert str(user) == "Florence Delmas"
    assert user.check_password(GOOD)
    assert not Page.objects.filter(depth__gt=1).exclude(owner=user).exists()

    client.logout()
    assert "Ce lien n’est plus valable" in get_html(client.get(path))
    client.post(path, setup_form_data("intrus@reseau.invalid"))
    assert User.objects.get() == user


@pytest.mark.parametrize(
    ("answers", "reason"),
    [
        (setup_form_data(password="court"), "court"),
        (setup_form_data(password="girafe-lune-9"), "au moins 15"),
        (setup_form_data(again="une-autre-phrase"), "ne correspondent pas"),
        (setup_form_data("pas une adresse"), "adresse"),
        (setup_form_data("medecin@reseau.invalid"), "Un compte utilise déjà cette adresse"),
    ],
)
def test_invalid_form_creates_no_account(client, path, answers, reason):
    UserFactory(email="medecin@reseau.invalid")
    assert reason in get_html(client.post(path, answers))
    assert User.objects.count() == 1


def test_forged_or_expired_link_is_refused(client, path, settings):
    client.post(f"{path[:-2]}/", setup_form_data())
    settings.PASSWORD_RESET_TIMEOUT = -1
    client.post(path, setup_form_data())
    assert not User.objects.exists()


def test_no_link_is_given_once_there_is_an_administrator():
    UserFactory(is_superuser=True)
    assert run_setup_command(verbosity=0) == ""
    assert "déjà un administrateur" in run_setup_command()
