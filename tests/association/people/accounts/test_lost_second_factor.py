"""Tests of resetting the access of a user who lost their second factor and recovery codes."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command
from django.test import Client

from association.people.services.account_recovery import recover_account
from association.people.services.invitations import invite
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from cms.security.models import SecurityEvent
from tests.association.people.accounts.helpers import (
    CHOSEN,
    activate_totp,
    get_second_factors,
    give_recovery_codes,
    reauthenticate,
    sign_in,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import UserFactory, create_person

pytestmark = pytest.mark.django_db


@pytest.fixture
def colleague(site, create_staff_user):
    user = create_staff_user(Role.TRAINING_MANAGER)
    activate_totp(user)
    give_recovery_codes(user)
    return user


def test_administrator_removes_factor_after_identity_check(client, create_staff_user, colleague):
    colleague_client = Client()
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    colleague_client.force_login(colleague)
    client.force_login(administrator)
    reauthenticate(client)
    url = f"/admin/equipe/{colleague.pk}/second-facteur/"
    client.post(url)
    assert get_second_factors(colleague) == {"totp", "recovery_codes"}

    page = client.post(
        url, {"is_identity_checked": "on", "confirmed_addresses": colleague.email}, follow=True
    )
    assert "Second facteur : non" in get_html(page)
    assert get_second_factors(colleague) == set()
    assert "est réinitialisé" in get_emails_to(colleague.email)[0].subject
    assert AuditEntry.objects.filter(action="people.remove_second_factors", user=administrator).exists()
    assert sign_in(Client(), colleague).status_code == 200, "an intruder may know the password"
    colleague_client.post("/compte/password/reset/", {"email": colleague.email})
    form = colleague_client.get(
        extract_link(get_emails_to(colleague.email)[-1], "/compte/password/reset/key/")
    ).url
    colleague_client.post(form, {"password1": CHOSEN, "password2": CHOSEN})
    assert sign_in(Client(), colleague, CHOSEN).headers["Location"] == "/admin/"


def test_management_command_removes_second_factors(colleague):
    output = StringIO()
    call_command("remove_second_factors", colleague.email.upper(), stdout=output)
    assert get_second_factors(colleague) == set()
    assert "La personne qui administre le serveur" in get_emails_to(colleague.email)[0].text
    assert AuditEntry.objects.filter(action="people.remove_second_factors", user=None).exists()
    assert SecurityEvent.objects.filter(kind="factor_removed", user=colleague).exists()
    for email in (colleague.email, "personne@reseau.invalid"):
        with pytest.raises(CommandError):
            call_command("remove_second_factors", email)


@pytest.mark.postgresql
def test_lookalike_email_does_not_match_account(db):
    """PostgreSQL upper-cases i and the dotless i to the same character."""
    user = UserFactory(email="eva@chu.invalid", last_name="Zola")
    UserFactory(email="eva@chu.\u0131nvalid", last_name="Abel")
    activate_totp(user)
    call_command("remove_second_factors", user.email, stdout=StringIO())
    assert get_second_factors(user) == set()


def test_professional_access_is_reset_from_detail_page(client, site, create_staff_user):
    professional = create_person(user=UserFactory())
    activate_totp(professional.user)
    client.force_login(create_staff_user(Role.NETWORK_ADMINISTRATOR))
    reauthenticate(client)
    url = f"/admin/equipe/{professional.user.pk}/second-facteur/"
    assert url in get_html(client.get(f"/admin/person/inspect/{professional.pk}/"))
    page = client.post(
        url, {"is_identity_checked": "on", "confirmed_addresses": professional.user.email}, follow=True
    )
    assert get_second_factors(professional.user) == set()
    assert page.wsgi_request.path == f"/admin/person/inspect/{professional.pk}/"


THIEF = "intrus@ailleurs.invalid"


@pytest.mark.parametrize("made_main", [False, True])
def test_intruder_cannot_return_through_added_email(administrator_client, colleague, made_main):
    own_email = colleague.email
    record = create_person(email=THIEF, user=colleague)
    if made_main:
        colleague.emailaddress_set.update(primary=False)
        type(colleague).objects.filter(pk=colleague.pk).update(email=THIEF)
    colleague.emailaddress_set.create(email=THIEF, verified=True, primary=made_main)
    url = f"/admin/equipe/{colleague.pk}/second-facteur/"
    assert THIEF in get_html(administrator_client.get(url))
    administrator_client.post(url, {"is_identity_checked": "on", "confirmed_addresses": own_email})

    Client().post("/compte/password/reset/", {"email": THIEF})
    assert "est retirée" in get_emails_to(THIEF)[0].subject
    assert not any("/reset/key/" in message.text for message in get_emails_to(THIEF))
    assert any("est réinitialisé" in message.subject for message in get_emails_to(own_email))
    record.refresh_from_db()
    assert (record.emails.get().address, record.user.email) == (own_email, own_email)
    assert record.links_revoked_at, "the personal links that he was sent end"


def test_reset_without_factor_disables_password_and_revokes_invitations(florence, create_staff_user):
    victim = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    invitation = invite(
        email=THIEF, first_name="", last_name="Intrus", roles=[Role.TRAINING_MANAGER], by=victim
    )
    assert not recover_account(
        user=victim, confirmed_addresses=[victim.email], by=florence
    ).has_usable_password()
    invitation.refresh_from_db()
    assert invitation.revoked_at


def test_a_members_account_is_closed_and_reopened_from_their_page(administrator_client):
    member = create_person(user=UserFactory())
    page = administrator_client.get(f"/admin/person/inspect/{member.pk}/")
    for action in ("fermer", "rouvrir", "fermer"):
        url = f"/admin/equipe/{member.user.pk}/{action}/"
        assert url in get_html(page)
        page = administrator_client.post(url, follow=True)

    assert get_emails_to(member.user.email)[-1].subject == "Votre compte est fermé"
