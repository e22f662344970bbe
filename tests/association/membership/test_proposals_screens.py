"""Tests of the back-office screens where staff list, compare and decide on change proposals."""

import pytest
from django.urls import reverse

from association.membership.confirmations.services import proposals
from association.membership.models import ChangeProposal
from association.organisations.models import Organisation
from tests import factories
from tests.association.membership.confirmations.services.test_proposals import make_representative
from tests.cms.backoffice.helpers import get_html
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def hospital():
    return factories.OrganisationFactory(
        display_name="Clinique des Essais", street="1 rue Vieille", phone="05 36 49 00 01"
    )


@shared_fixture
def proposal(hospital):
    user = make_representative(hospital, first_name="Anne", last_name="Martin")
    values = {"street": "2 rue Neuve", "phone": "0536490002"}
    return proposals.propose(organisation=hospital, values=values, comment="Depuis lundi", user=user)


def address(slug, proposal):
    return reverse(f"changeproposal:{slug}", args=[proposal.pk])


def answer(client, slug, proposal, accepted=(), explanation="", **data):
    """Open an action's page, then submit its form with the `accepted` fields ticked."""
    seen = client.get(address(slug, proposal)).context["form"].initial["seen"]
    data = {"seen": seen, "accepted": list(accepted), "answer": explanation} | data
    return client.post(address(slug, proposal), data, follow=True)


def test_overwriting_newer_value_requires_confirmation(backoffice_client, proposal, hospital):
    Organisation.objects.filter(pk=hospital.pk).update(street="3 place Changée")
    page = backoffice_client.get(address("accepter", proposal))
    assert page.context["form"].initial["accepted"] == ["phone"], "a conflict is not ticked by itself"
    text = get_html(page)
    for expected in ("3 place Changée", "Modifiée depuis la proposition", "1 rue Vieille"):
        assert expected in text, expected
    answer(backoffice_client, "accepter", proposal, ["phone", "street"])
    hospital.refresh_from_db()
    assert hospital.street == "2 rue Neuve"


def test_change_during_review_is_shown_and_blocks_decision(backoffice_client, proposal, hospital):
    stale_hash = backoffice_client.get(address("accepter", proposal)).context["form"].initial["seen"]
    Organisation.objects.filter(pk=hospital.pk).update(street="3 place Changée")
    for action in ("accepter", "refuser"):
        data = {"seen": stale_hash, "accepted": ["street", "phone"], "answer": "Vu."}
        page = backoffice_client.post(address(action, proposal), data, follow=True)
        assert "entre-temps" in get_html(page)
        assert "3 place Changée" in get_html(page)
    assert ChangeProposal.objects.get().is_waiting
    hospital.refresh_from_db()
    assert hospital.street == "3 place Changée"
