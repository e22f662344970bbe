"""Granting and ending staff roles, and deactivating and reactivating accounts."""

from datetime import date

import pytest
import time_machine
from django.test import Client

from association.people.services import staff as team
from association.people.tasks import staff_roles
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.association.people.accounts.helpers import reauthenticate, sign_in
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db

TODAY = date(2026, 6, 15)
MANAGER = Role.TRAINING_MANAGER


@pytest.fixture(autouse=True)
def _monday():
    with time_machine.travel(f"{TODAY} 10:00+02:00"):
        yield


@pytest.fixture
def louis(site, create_staff_user):
    return create_staff_user(MANAGER, first_name="Louis", last_name="Fabre")


def can_access_back_office(user):
    client = Client()
    client.force_login(user)
    return client.get("/admin/").status_code == 200


class TestRoleScreens:
    def test_first_role_notifies_user_and_forces_new_sign_in(self, administrator_client):
        doctor = factories.UserFactory()
        client = Client()
        factories.create_person(user=doctor)
        sign_in(client, doctor)
        administrator_client.post(f"/admin/equipe/{doctor.pk}/role/", {"role": MANAGER})
        assert "Un rôle vous est attribué" in Message.objects.get(address=doctor.email).subject
        assert client.get("/admin/").status_code == 302

    def test_role_is_granted_with_end_date(self, administrator_client, louis):
        page = administrator_client.post(
            f"/admin/equipe/{louis.pk}/role/",
            {"role": Role.NEWSLETTER_MANAGER, "end_on": "2026-12-31"},
            follow=True,
        )
        assert "Le rôle est attribué." in get_html(page)
        assert "Gestion des newsletters (jusqu’au 31/12/2026)" in get_html(page)
        assert team.get_roles(louis) == {MANAGER, Role.NEWSLETTER_MANAGER}

    def test_ending_role_revokes_access_immediately(self, client, florence, louis):
        with time_machine.travel("2026-06-20 10:00"):
            client.force_login(florence)
            reauthenticate(client)
            assignment = louis.role_assignments.get()
            page = client.post(f"/admin/equipe/roles/{assignment.pk}/terminer/", follow=True)
            assert "Le rôle est terminé." in get_html(page)
            assert "Aucun rôle en cours" in get_html(page)
            assert not can_access_back_office(louis)

    def test_ending_role_and_closing_account_require_reauthentication(self, client, florence, louis):
        client.force_login(florence)
        for action in (f"roles/{louis.role_assignments.get().pk}/terminer", f"{louis.pk}/fermer"):
            assert "reauthenticate" in client.post(f"/admin/equipe/{action}/").url
        assert can_access_back_office(louis)

    def test_ending_only_role_on_its_first_day_redirects_to_team(self, administrator_client, site):
        hired = factories.UserFactory()
        team.grant_role(user=hired, role=MANAGER, by=None)
        assignment = hired.role_assignments.get()
        page = administrator_client.post(f"/admin/equipe/roles/{assignment.pk}/terminer/", follow=True)
        assert (page.status_code, "Le rôle est terminé." in get_html(page)) == (200, True)

    def test_an_account_is_closed_then_opened_again(self, administrator_client, louis):
        louis_client = Client()
        louis_client.force_login(louis)
        page = administrator_client.post(f"/admin/equipe/{louis.pk}/fermer/", follow=True)
        assert "Compte fermé" in get_html(page)
        assert louis_client.get("/espace/").status_code == 302
        administrator_client.post(f"/admin/equipe/{louis.pk}/rouvrir/")
        louis.refresh_from_db()
        assert can_access_back_office(louis)

    def test_each_action_explains_its_effect_before_confirmation(self, administrator_client, louis):
        assert "Ses sessions sont fermées et la personne est prévenue par e-mail." in get_html(
            administrator_client.get(f"/admin/equipe/{louis.pk}/fermer/")
        )
        assignment = louis.role_assignments.get()
        page = get_html(administrator_client.get(f"/admin/equipe/roles/{assignment.pk}/terminer/"))
        assert "Louis Fabre perd dès maintenant les droits de ce rôle." in page

    def test_team_list_shows_names_and_roles(self, administrator_client, louis, create_staff_user):
        for _ in range(7):
            create_staff_user(MANAGER)
        page = get_html(administrator_client.get("/admin/equipe/"))
        for expected_text in (
            "Florence Delmas",
            "Administration du réseau",
            "Louis Fabre",
            "Gestion des formations",
        ):
            assert expected_text in page

    def test_own_and_superuser_detail_pages_offer_no_actions(self, administrator_client, florence):
        superuser = factories.UserFactory(is_superuser=True)
        for user, explanation in (
            (florence, "C’est votre compte"),
            (superuser, "des droits plus élevés que les vôtres"),
        ):
            page = get_html(administrator_client.get(f"/admin/equipe/{user.pk}/"))
            assert explanation in page
            assert "Fermer le compte" not in page

    def test_non_staff_account_has_no_detail_page(self, administrator_client):
        assert administrator_client.get(f"/admin/equipe/{factories.UserFactory().pk}/").status_code == 404

    def test_accounts_linked_to_nobody_are_listed(self, administrator_client):
        unlinked_user = factories.UserFactory(email="secretariat@chu.invalid")
        factories.create_person(email=unlinked_user.email)
        factories.create_person(email=unlinked_user.email)
        assert "1 compte sans fiche" in get_html(administrator_client.get("/admin/equipe/"))
        page = get_html(administrator_client.get("/admin/equipe/comptes-sans-fiche/"))
        assert "secretariat@chu.invalid" in page
        assert "Plusieurs personnes" in page


class TestRanks:
    """The network administrator is not a superuser, and nobody can grant more than their own rank."""

    def test_profile_form_cannot_escalate_privileges(self, administrator_client, florence):
        administrator_client.post(
            "/admin/account/", {"name_email-email": "x@y.invalid", "is_superuser": "on", "groups": "1"}
        )
        florence.refresh_from_db()
        assert not florence.is_superuser
        assert florence.email != "x@y.invalid"


class TestRoleEndDate:
    """The end date is exclusive: a role that ends on the 20th is not held on the 20th."""

    @pytest.fixture
    def ending(self, louis):
        louis.role_assignments.update(start_on=date(2026, 1, 1), end_on=date(2026, 6, 20))
        return louis

    @pytest.mark.parametrize(
        ("moment", "open"),
        [
            ("2026-06-19 23:59+02:00", True),
            ("2026-06-20 00:00+02:00", False),
            ("2026-07-01 10:00+02:00", False),
        ],
    )
    def test_access_ends_at_midnight_in_paris_without_periodic_task(self, ending, moment, open):
        with time_machine.travel(moment):
            assert can_access_back_office(ending) is open

    def test_access_to_restricted_documents_ends_with_role(self, ending):
        client = Client()
        client.force_login(ending)
        with time_machine.travel("2026-06-20 08:00+02:00"):
            assert client.get("/documents/1/essai.pdf").status_code == 403

    def test_future_role_takes_effect_on_its_start_date(self, florence, site):
        user = factories.UserFactory()
        team.grant_role(user=user, role=MANAGER, by=florence, start_on=date(2026, 9, 1))
        assert not can_access_back_office(user)
        with time_machine.travel("2026-09-01 07:00+02:00"):
            staff_roles()  # This periodic task runs every minute.
            assert can_access_back_office(user)


def test_granting_role_requires_reauthentication(client, florence, create_staff_user):
    colleague = create_staff_user(Role.EDITOR_IN_CHIEF)
    client.force_login(florence)
    page = f"/admin/equipe/{colleague.pk}/role/"
    assert client.get(page).url.startswith("/compte/reauthenticate/")
    assert "action n’a pas été enregistrée" in get_html(
        client.post(page, {"role": Role.TRAINING_MANAGER}, follow=True)
    )
    reauthenticate(client, then=page)
    assert colleague.role_assignments.count() == 1, (
        "what a thief sent meanwhile is not done with her password"
    )
    client.post(page, {"role": Role.TRAINING_MANAGER})
    assert colleague.role_assignments.count() == 2
