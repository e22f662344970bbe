"""Tests of the back-office screens that preview, open, track, review and close the yearly confirmation."""

from collections import Counter
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from association.membership.confirmations.backoffice.confirmations import get_progress_cells
from association.membership.confirmations.services import confirmations
from association.membership.models import Confirmation, ConfirmationCampaign
from cms.mail.models import Message
from tests import factories
from tests.association.membership.confirmations.services.test_confirmations import confirm, correct
from tests.association.membership.rows import create_membership
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db


def a_member(college=None, **fields):
    organisation = factories.OrganisationFactory(**fields)
    create_membership(organisation=organisation, college=college)
    return organisation


def opened():
    return confirmations.open_campaign(year=2026, deadline=timezone.localdate() + timedelta(days=30))


def answer(organisation, **corrections):
    confirmation = Confirmation.objects.get(organisation=organisation)
    if corrections:
        return correct(confirmation=confirmation, **corrections)
    return confirm(confirmation=confirmation)


def test_campaign_opens_after_recipient_preview(backoffice_client):
    a_member(display_name="Clinique A", email="a@essai.invalid")
    a_member(display_name="Clinique B")
    add_url = reverse("confirmationcampaign:add")
    preview = get_html(backoffice_client.get(add_url))
    for expected in ("2 adhérents", "1 e-mail à envoyer", "Clinique A", "a@essai.invalid", "sans adresse"):
        assert expected in preview, expected
    assert not ConfirmationCampaign.objects.exists()
    deadline = timezone.localdate() + timedelta(days=30)
    response = backoffice_client.post(add_url, {"year": 2026, "deadline": deadline.isoformat()}, follow=True)
    assert "la confirmation est ouverte" in get_html(response)
    assert Message.objects.count() == 1
    second_response = backoffice_client.post(add_url, {"year": 2026, "deadline": deadline.isoformat()})
    assert "déjà ouverte" in get_html(second_response)


def test_progress_is_shown_per_college(backoffice_client):
    college = factories.CollegeFactory(name="Collège A")
    exact, corrected, _silent = (a_member(college=college) for _ in range(3))
    campaign = opened()
    answer(exact)
    answer(corrected, values={}, remarks="Mme Blanc arrive.")
    page = backoffice_client.get(campaign.get_backoffice_url())
    rows = page.context["sections"][0].rows
    assert rows[0][1:] == [3, 1, 1, 1, 0, "66 %".replace(" ", "\u00a0")]
    assert "Collège A" in rows[0][0]
    assert "Total" in rows[-1][0]


def test_confirmation_detail_page_links_to_its_proposal(backoffice_client):
    organisation = a_member(phone="05 36 49 00 01")
    opened()
    confirmation = answer(organisation, values={"phone": "0536490002"})
    detail = get_html(backoffice_client.get(confirmation.get_backoffice_url()))
    assert confirmation.proposal.get_backoffice_url() in detail
    assert "Corrections à examiner" in detail


def test_response_rate_is_100_only_when_all_answered():
    assert get_progress_cells(Counter(exact=199, silent=1))[-1] == "99 %"
    assert get_progress_cells(Counter(exact=200))[-1] == "100 %"
