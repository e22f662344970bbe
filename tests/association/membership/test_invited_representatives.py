"""Tests of the bulk invitation of representatives to Mon espace."""

import pytest
from django.urls import reverse

from association.membership.representatives.services import get_invitations
from association.people.models import PersonEmail
from association.people.services.account_linking import link_by_verified_address
from cms.mail.models import Message
from tests import factories
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db

ADDRESS = "/admin/representative/inviter/"


def speaker(name, email=None, hospital="Clinique des Essais", **fields):
    person = factories.create_person(first_name="Anne", last_name=name, email=email, **fields)
    factories.create_representative(
        person, factories.OrganisationFactory(display_name=hospital), kind="deputy"
    )
    return person


def test_bulk_invitation_lists_unreachable_representatives(backoffice_client):
    martin = speaker("Martin", "anne@clinique.invalid")
    factories.create_representative(martin, factories.OrganisationFactory(display_name="Clinique du Lac"))
    speaker("Muette")
    speaker("Paire", "secretariat@clinique.invalid")
    factories.create_person(email="secretariat@clinique.invalid")
    speaker("Servie", "servie@clinique.invalid", user=factories.UserFactory())
    assert ADDRESS in get_html(backoffice_client.get(reverse("organisation:index")))
    page = get_html(backoffice_client.get(ADDRESS))
    for expected in (
        "1 invitation par e-mail",
        "1 représentant sans adresse e-mail",
        "secretariat@clinique.invalid, partagée",
        "Clinique des Essais, Clinique du Lac",
    ):
        assert expected in page, expected
    assert "Servie" not in page
    backoffice_client.post(ADDRESS)
    (message,) = Message.objects.all()
    assert message.address == "anne@clinique.invalid"
    for expected in ("Clinique des Essais", "Clinique du Lac", reverse("account_signup")):
        assert expected in message.text, expected
    assert "déjà envoyée le" in get_html(backoffice_client.get(ADDRESS))
    assert "Aucun représentant à inviter aujourd’hui" in get_html(backoffice_client.post(ADDRESS))
    assert Message.objects.count() == 1


def test_signup_links_to_person_only_if_email_is_not_shared(backoffice_client):
    """A shared address links to nobody's record, which is why no invitation is sent to it."""
    martin = speaker("Martin", "anne@clinique.invalid")
    speaker("Paire", "secretariat@clinique.invalid")
    factories.create_person(email="secretariat@clinique.invalid")
    linked_people = {
        email: link_by_verified_address(
            user=factories.UserFactory(email=email, first_name="", last_name="", verified=True)
        )
        for email in ("anne@clinique.invalid", "secretariat@clinique.invalid")
    }
    assert linked_people == {"anne@clinique.invalid": martin, "secretariat@clinique.invalid": None}


def test_address_entered_by_third_party_does_not_block_invitation():
    speaker("Martin", "anne@clinique.invalid")
    values = {"address": "anne@clinique.invalid", "source": PersonEmail.FROM_TRAINING}
    PersonEmail.objects.create(person=factories.create_person(), **values)
    assert [invitation.obstacle for invitation in get_invitations()] == [""]
