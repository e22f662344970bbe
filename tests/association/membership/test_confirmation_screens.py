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
from tests.cms.backoffice.forms import shown

pytestmark = pytest.mark.django_db


def a_member(college=None, **fields):
    organisation = factories.OrganisationFactory(**fields)
    factories.member(organisation=organisation, college=college)
    return organisation


def opened():
    return confirmations.open_campaign(year=2026, deadline=timezone.localdate() + timedelta(days=30))


def answer(organisation, **corrections):
    confirmation = Confirmation.objects.get(organisation=organisation)
    if corrections:
        return confirmations.correct(confirmation=confirmation, **corrections)
    return confirmations.confirm(confirmation=confirmation)


def test_campaign_opens_after_recipient_preview(staffer):
    a_member(display_name="Clinique A", email="a@essai.invalid")
    a_member(display_name="Clinique B")
    add_url = reverse("confirmationcampaign:add")
    preview = shown(staffer.get(add_url))
    for expected in ("2 adhérents", "1 e-mail à envoyer", "Clinique A", "a@essai.invalid", "sans adresse"):
        assert expected in preview, expected
    assert not ConfirmationCampaign.objects.exists()
    deadline = timezone.localdate() + timedelta(days=30)
    response = staffer.post(add_url, {"year": 2026, "deadline": deadline.isoformat()}, follow=True)
    assert "la confirmation est ouverte, 1 adhérent interrogé" in shown(response)
    assert Message.objects.count() == 1
    second_response = staffer.post(add_url, {"year": 2026, "deadline": deadline.isoformat()})
    assert "déjà ouverte" in shown(second_response)


def test_progress_is_shown_per_college(staffer):
    college = factories.CollegeFactory(name="Collège A")
    exact, corrected, _silent = (a_member(college=college) for _ in range(3))
    campaign = opened()
    answer(exact)
    answer(corrected, values={}, remarks="Mme Blanc arrive.")
    page = staffer.get(campaign.get_backoffice_url())
    rows = page.context["sections"][0].rows
    assert rows[0][1:] == [3, 1, 1, 1, 0, "66 %".replace(" ", "\u00a0")]
    assert "Collège A" in rows[0][0]
    assert "Total" in rows[-1][0]


def test_confirmation_detail_page_links_to_its_proposal(staffer):
    organisation = a_member(phone="05 36 49 00 01")
    opened()
    confirmation = answer(organisation, values={"phone": "0536490002"})
    detail = shown(staffer.get(confirmation.get_backoffice_url()))
    assert confirmation.proposal.get_backoffice_url() in detail
    assert "Corrections à examiner" in detail


def test_staff_mark_remarks_about_people_as_handled(staffer):
    organisation = a_member(display_name="Clinique A")
    opened()
    confirmation = answer(organisation, values={}, remarks="Mme Blanc remplace M. Petit.")
    assert "Changements de personnes demandés" in shown(staffer.get(reverse("wagtailadmin_home")))
    settle_url = reverse("confirmation:traiter", args=[confirmation.pk])
    assert "Mme Blanc remplace M. Petit." in shown(staffer.get(settle_url))
    result_page = shown(staffer.post(settle_url, {"settlement": "Titulaire remplacée."}, follow=True))
    assert "Corrections examinées" in result_page
    detail = shown(staffer.get(organisation.get_backoffice_url()))
    assert "Confirmée le" in detail


def test_non_respondents_are_reminded_and_campaign_is_closed(staffer):
    a_member(email="a@essai.invalid")
    campaign = opened()
    remind_url = reverse("confirmationcampaign:relancer", args=[campaign.pk])
    assert "Aucun adhérent à relancer" in shown(staffer.post(remind_url))
    Confirmation.objects.update(asked_on=timezone.localdate() - timedelta(days=20))
    assert "a@essai.invalid" in shown(staffer.get(remind_url))
    Message.objects.all().delete()
    assert "les rappels sont enregistrés" in shown(staffer.post(remind_url, follow=True))
    assert Message.objects.count() == 1
    close_url = reverse("confirmationcampaign:clore", args=[campaign.pk])
    assert "la confirmation est close" in shown(staffer.post(close_url, follow=True))
    assert not ConfirmationCampaign.objects.running().exists()


def test_the_answers_are_filtered_and_exported(staffer):
    exact = a_member(display_name="Clinique A")
    non_respondent = a_member(display_name="Clinique B")
    opened()
    answer(exact)
    url = reverse("confirmation:index")
    page = shown(staffer.get(url, {"progress": "silent"}))
    assert str(non_respondent) in page
    export = staffer.get(url, {"export": "csv", "progress": "exact"}).getvalue().decode("utf-8-sig")
    assert "Clinique A" in export
    assert "Clinique B" not in export


def test_response_rate_is_100_only_when_all_answered():
    assert get_progress_cells(Counter(exact=199, silent=1))[-1] == "99 %"
    assert get_progress_cells(Counter(exact=200))[-1] == "100 %"


@pytest.mark.parametrize(
    ("number", "message"),
    [
        (1, "1 adhérent sans adresse e-mail : rien ne lui a été envoyé"),
        (2, "2 adhérents sans adresse e-mail : rien ne leur a été envoyé"),
    ],
)
def test_unreachable_member_count_is_shown(staffer, number, message):
    for _ in range(number):
        a_member()
    page = shown(staffer.get(opened().get_backoffice_url()))
    assert message in page.replace("\u00a0", " ")
