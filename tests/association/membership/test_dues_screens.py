"""Tests of the back-office dues screens: overview, actions and detail page."""

from datetime import date
from decimal import Decimal

import pytest
from django.urls import reverse

from association.membership.dues.rules import DueState
from association.membership.models import Due, DuesRate, DuesSettings, Membership
from cms.backoffice.roles import Role
from cms.mail.bounce_reports import BounceKind
from cms.mail.message_queue import message_queue
from cms.mail.models import Message
from cms.mail.sender import drain
from tests import factories
from tests.association.finance.factories import IBAN, pay, set_finance_settings
from tests.association.membership.dues import AG, called, owing, rate, read
from tests.cms.backoffice.forms import shown

pytestmark = pytest.mark.django_db
YEAR = 2026


def year(slug):
    return reverse(f"due:{slug}", args=[YEAR])


def on(slug, due):
    return reverse(f"due:{slug}", args=[due.pk])


def test_list_leads_to_the_year_that_remains_to_be_called(staffer):
    this_year = factories.today().year

    def get_target():
        buttons = staffer.get(reverse("due:index")).context["view"].header_buttons
        return next(button.url for button in buttons if button.label == "Appeler les cotisations")

    assert get_target() == reverse("due:year", args=[this_year])
    called(year=this_year)
    assert get_target() == reverse("due:year", args=[this_year + 1])
    assert "fixez les tarifs" in shown(staffer.get(reverse("due:call_all", args=[this_year + 1])))
    owing(year=this_year)
    assert get_target() == reverse("due:year", args=[this_year])


def test_yearly_workflow_from_previous_rates_to_calls(staffer):
    set_finance_settings()
    college = factories.CollegeFactory(name="Établissements d’essai")
    rate(college, "1250.00", YEAR - 1)
    organisation = factories.OrganisationFactory(display_name="Clinique A", email="a@essai.invalid")
    factories.member(organisation=organisation, college=college)
    factories.member(organisation=factories.OrganisationFactory(display_name="Clinique B"), college=college)
    rate(factories.CollegeFactory(), "10.00", YEAR - 1)
    response = staffer.post(year("copy_rates"), {"decision": AG}, follow=True)
    assert f"2 montants repris pour {YEAR}." in shown(response)
    assert DuesRate.objects.get(year=YEAR, college=college).amount == Decimal("1250.00")
    preview = shown(staffer.get(year("prepare")))
    for expected in ("Clinique A", "Clinique B", "2 à 1 250,00 €, soit 2 500,00 €", "Rien ne part encore"):
        assert expected in preview, expected
    assert "2 cotisations préparées" in shown(staffer.post(year("prepare"), follow=True))
    preview = shown(staffer.get(year("call_all")))
    assert "a@essai.invalid" in preview
    assert "sans adresse" in preview
    assert "2 adhérents à compléter" in preview and "exige le SIRET du réseau" in preview
    response = staffer.post(year("call_all"), {"due_on": "2100-01-01"}, follow=True)
    assert "2 cotisations appelées. Un e-mail non envoyé" in shown(response)
    assert Message.objects.count() == 1
    second_response = staffer.post(year("call_all"), {"due_on": "2100-01-01"})
    assert f"Les cotisations de {YEAR} sont toutes appelées" in shown(second_response)


def test_due_added_after_preview_requires_new_preview(staffer):
    owing()
    data = {"due_on": "2100-01-01", "preview_hash": staffer.get(year("call_all")).context["preview_hash"]}
    owing()
    response = staffer.post(year("call_all"), data)
    assert "Cette liste a changé" in shown(response)
    assert not Due.objects.exclude(invoice=None).exists()
    assert f'name="preview_hash" value="{response.context["preview_hash"]}"' in response.text
    staffer.post(year("call_all"), data | {"preview_hash": response.context["preview_hash"]})
    assert Due.objects.exclude(invoice=None).count() == 2


def test_yearly_actions_explain_why_nothing_was_done(staffer):
    """Regression: a past deadline showed « Il n’y a plus rien à appeler » although dues remained to call."""
    set_finance_settings()
    assert "préparez d’abord l’année" in shown(staffer.post(year("call_all"), {"due_on": "2100-01-01"}))
    assert "le réseau n’a pas d’adhérent" in shown(staffer.post(year("prepare")))
    college = factories.CollegeFactory(name="Établissements d’essai")
    factories.member(college=college)
    assert "aucun montant n’est fixé pour « Établissements d’essai »" in shown(staffer.post(year("prepare")))
    assert f"aucun n’est fixé pour {YEAR - 1}" in shown(staffer.post(year("copy_rates"), {"decision": AG}))
    owing(), owing()
    refused = shown(staffer.post(year("call_all"), {"due_on": "2020-01-01"}))
    assert refused.count("L’échéance ne peut pas précéder") == 1
    assert "1 adhérent sans adresse" not in refused
    assert "2 adhérents sans adresse e-mail : ajoutez celle d’un représentant" in refused
    assert not Due.objects.exclude(invoice=None).exists()


def test_overview_and_export_total_per_college(staffer):
    first = factories.CollegeFactory(name="Collège A")
    second = factories.CollegeFactory(name="Collège B")
    pay(called(college=first).invoice, amount=20)
    called(college=first, due_on=date(2026, 1, 31))
    owing(college=second, amount="0.00")
    page = shown(staffer.get(year("year")))
    for expected in ("Collège A", "Collège B", "240,00 €", "220,00 €", "1 cotisation en retard"):
        assert expected in page, expected
    lines = staffer.get(year("year"), {"export": "csv"}).content.decode("utf-8-sig").splitlines()
    assert lines[0] == "Collège;Adhérents;Dû;Reçu;Reste dû;dont en retard;Réduit ou perdu"
    assert "Collège A;2;240,00;20,00;220,00;120,00;0,00" in lines
    assert lines[-1] == "Total;3;240,00;20,00;220,00;120,00;0,00"


def test_the_list_is_filtered_and_exported_with_its_totals(staffer):
    late = called(due_on=date(2026, 1, 31))
    owing()
    page = shown(staffer.get(reverse("due:index"), {"state": "late"}))
    assert str(late.membership) in page
    assert "1 250" not in page
    export = staffer.get(reverse("due:index"), {"export": "csv"}).getvalue().decode("utf-8-sig").splitlines()
    assert len(export) == 4
    assert export[-1].startswith(";Total;;;;240,00;0,00;240,00")
    late_export = staffer.get(reverse("due:index"), {"export": "csv", "state": "late"}).getvalue().decode()
    assert late_export.count("\r\n") == 3


def test_staff_call_reduce_exempt_and_lift_exemption_of_one_due(staffer):
    due = owing(organisation=factories.OrganisationFactory(email="a@essai.invalid"))
    staffer.post(on("appeler", due), {"due_on": "2100-01-01", "without_email": "on"})
    assert not Message.objects.exists()
    assert "a@essai.invalid" in shown(staffer.get(on("reduire", due)))
    page = staffer.post(on("reduire", due), {"amount": "50,50", "reason": "Bureau"}, follow=True)
    assert "reste 50,50 € sur 50,50 €" in shown(page)
    staffer.post(on("exonerer", due), {"reason": "En création"})
    assert read(due).state == DueState.EXEMPT
    staffer.post(on("lever", due))
    assert read(due).state == DueState.TO_CALL


@pytest.mark.parametrize(("data", "amount"), [({}, 365), ({"pro_rata": "on"}, 306)])
def test_newcomer_is_pointed_out_and_prorated_on_request(staffer, data, amount):
    college = factories.CollegeFactory()
    rate(college, "365.00")
    factories.member(college=college)
    Membership.objects.update(active_from=date(YEAR, 3, 1))
    assert "ou 306,00 € au prorata" in shown(staffer.get(year("prepare")))
    staffer.post(year("prepare"), data)
    assert read(Due.objects.get()).outstanding == amount


def test_membership_page_shows_dues_and_voting_right(staffer):
    DuesSettings.objects.create(arrears_suspend_vote=True, article="Article 8 des statuts")
    due = called(due_on=date(2026, 1, 31))
    page = shown(staffer.get(due.membership.get_backoffice_url()))
    for expected in ("Vote suspendu depuis le 01/02/2026", "Article 8 des statuts", "En retard", "120,00 €"):
        assert expected in page, expected


@pytest.mark.parametrize(
    ("role", "reads"),
    [
        (Role.TRAINING_MANAGER, False),
        (Role.NEWSLETTER_MANAGER, False),
        (Role.GOVERNANCE_SECRETARY, True),
    ],
)
def test_balance_on_membership_page_requires_dues_permission(staff_client, role, reads):
    DuesSettings.objects.create(arrears_suspend_vote=True, article="Article 8 des statuts")
    due = called(due_on=date(2026, 1, 31))
    page = shown(staff_client(role).get(due.membership.get_backoffice_url()))
    assert str(due.membership) in page
    for fragment in ("Vote suspendu", "Article 8 des statuts", "En retard", "120,00 €", "Reste dû"):
        assert (fragment in page) is reads, fragment


def test_dashboard_shows_uncalled_dues(staffer):
    owing()
    page = shown(staffer.get(reverse("wagtailadmin_home")))
    assert "Cotisations à appeler" in page


def test_unpaid_filter_lists_called_dues_with_a_balance(staffer):
    owing()
    unpaid = called()
    partly_paid = called()
    paid = called()
    pay(partly_paid.invoice, amount=20)
    pay(paid.invoice)
    listed = staffer.get(reverse("due:index"), {"unpaid": "yes"}).context["object_list"]
    assert set(listed) == {unpaid, partly_paid}


def test_call_screen_asks_for_the_iban_while_no_way_to_pay_is_known(staffer):
    owing(organisation=factories.OrganisationFactory(email="contact@essai.invalid"))
    url = year("call_all")
    data = {"due_on": "01/01/2099"}
    assert "iban" not in staffer.get(url).context["form"].fields
    set_finance_settings(iban="")
    assert "pas indiqué comment payer" in shown(staffer.post(url, data))
    assert "IBAN n’est pas valide" in shown(staffer.post(url, data | {"iban": "FR76 0000"}))
    staffer.post(url, data | {"iban": IBAN})
    assert IBAN in Message.objects.get(address="contact@essai.invalid").text


def test_due_and_its_invoice_link_to_each_other(staffer):
    due = called()
    assert reverse("invoice:payer", args=[due.invoice_id]) in staffer.get(on("inspect", due)).text
    assert on("inspect", due) in staffer.get(due.invoice.get_backoffice_url()).text


def test_bounced_call_is_shown_on_the_due_until_it_is_paid(staffer):
    due = called(organisation=factories.OrganisationFactory(email="a@essai.invalid"))
    pages = (reverse("due:index"), on("inspect", due))
    drain(message_queue)
    assert not any("Non distribué" in staffer.get(url).text for url in pages)
    message_queue.record_bounce(Message.objects.get().pk, BounceKind.HARD_BOUNCE)
    assert all("Non distribué" in staffer.get(url).text for url in pages)
    pay(due.invoice)
    assert not any("Non distribué" in staffer.get(url).text for url in pages)
