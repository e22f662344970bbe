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
from tests.association.membership.dues_factories import (
    AG,
    create_called_due,
    create_prepared_due,
    create_rate,
    reload_due,
)
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db
YEAR = 2026


def year(slug):
    return reverse(f"due:{slug}", args=[YEAR])


def on(slug, due):
    return reverse(f"due:{slug}", args=[due.pk])


def test_list_leads_to_the_year_that_remains_to_be_called(backoffice_client):
    this_year = factories.today().year

    def get_target():
        buttons = backoffice_client.get(reverse("due:index")).context["view"].header_buttons
        return next(button.url for button in buttons if button.label == "Appeler les cotisations")

    assert get_target() == reverse("due:year", args=[this_year])
    create_called_due(year=this_year)
    assert get_target() == reverse("due:year", args=[this_year + 1])
    assert "fixez les tarifs" in get_html(
        backoffice_client.get(reverse("due:call_all", args=[this_year + 1]))
    )
    create_prepared_due(year=this_year)
    assert get_target() == reverse("due:year", args=[this_year])


def test_yearly_workflow_from_previous_rates_to_calls(backoffice_client):
    set_finance_settings()
    college = factories.CollegeFactory(name="Établissements d’essai")
    create_rate(college, "1250.00", YEAR - 1)
    organisation = factories.OrganisationFactory(display_name="Clinique A", email="a@essai.invalid")
    factories.create_member(organisation=organisation, college=college)
    factories.create_member(
        organisation=factories.OrganisationFactory(display_name="Clinique B"), college=college
    )
    create_rate(factories.CollegeFactory(), "10.00", YEAR - 1)
    response = backoffice_client.post(year("copy_rates"), {"decision": AG}, follow=True)
    assert f"2 montants repris pour {YEAR}." in get_html(response)
    assert DuesRate.objects.get(year=YEAR, college=college).amount == Decimal("1250.00")
    preview = get_html(backoffice_client.get(year("prepare")))
    for expected in ("Clinique A", "Clinique B", "2 à 1 250,00 €, soit 2 500,00 €", "Rien ne part encore"):
        assert expected in preview, expected
    assert "2 cotisations préparées" in get_html(backoffice_client.post(year("prepare"), follow=True))
    preview = get_html(backoffice_client.get(year("call_all")))
    assert "a@essai.invalid" in preview
    assert "sans adresse" in preview
    assert "2 adhérents à compléter" in preview and "exige le SIRET du réseau" in preview
    response = backoffice_client.post(year("call_all"), {"due_on": "2100-01-01"}, follow=True)
    assert "2 cotisations appelées. Un e-mail non envoyé" in get_html(response)
    assert Message.objects.count() == 1
    second_response = backoffice_client.post(year("call_all"), {"due_on": "2100-01-01"})
    assert f"Les cotisations de {YEAR} sont toutes appelées" in get_html(second_response)


def test_due_added_after_preview_requires_new_preview(backoffice_client):
    create_prepared_due()
    data = {
        "due_on": "2100-01-01",
        "preview_hash": backoffice_client.get(year("call_all")).context["preview_hash"],
    }
    create_prepared_due()
    response = backoffice_client.post(year("call_all"), data)
    assert "Cette liste a changé" in get_html(response)
    assert not Due.objects.exclude(invoice=None).exists()
    assert f'name="preview_hash" value="{response.context["preview_hash"]}"' in response.text
    backoffice_client.post(year("call_all"), data | {"preview_hash": response.context["preview_hash"]})
    assert Due.objects.exclude(invoice=None).count() == 2


def test_yearly_actions_explain_why_nothing_was_done(backoffice_client):
    """Regression: a past deadline showed « Il n’y a plus rien à appeler » although dues remained to call."""
    set_finance_settings()
    assert "préparez d’abord l’année" in get_html(
        backoffice_client.post(year("call_all"), {"due_on": "2100-01-01"})
    )
    assert "le réseau n’a pas d’adhérent" in get_html(backoffice_client.post(year("prepare")))
    college = factories.CollegeFactory(name="Établissements d’essai")
    factories.create_member(college=college)
    assert "aucun montant n’est fixé pour « Établissements d’essai »" in get_html(
        backoffice_client.post(year("prepare"))
    )
    assert f"aucun n’est fixé pour {YEAR - 1}" in get_html(
        backoffice_client.post(year("copy_rates"), {"decision": AG})
    )
    create_prepared_due(), create_prepared_due()
    refused = get_html(backoffice_client.post(year("call_all"), {"due_on": "2020-01-01"}))
    assert refused.count("L’échéance ne peut pas précéder") == 1
    assert "1 adhérent sans adresse" not in refused
    assert "2 adhérents sans adresse e-mail : ajoutez celle d’un représentant" in refused
    assert not Due.objects.exclude(invoice=None).exists()


def test_overview_and_export_total_per_college(backoffice_client):
    first = factories.CollegeFactory(name="Collège A")
    second = factories.CollegeFactory(name="Collège B")
    pay(create_called_due(college=first).invoice, amount=20)
    create_called_due(college=first, due_on=date(2026, 1, 31))
    create_prepared_due(college=second, amount="0.00")
    page = get_html(backoffice_client.get(year("year")))
    for expected in ("Collège A", "Collège B", "240,00 €", "220,00 €", "1 cotisation en retard"):
        assert expected in page, expected
    lines = backoffice_client.get(year("year"), {"export": "csv"}).content.decode("utf-8-sig").splitlines()
    assert lines[0] == "Collège;Adhérents;Dû;Reçu;Reste dû;dont en retard;Réduit ou perdu"
    assert "Collège A;2;240,00;20,00;220,00;120,00;0,00" in lines
    assert lines[-1] == "Total;3;240,00;20,00;220,00;120,00;0,00"


def test_the_list_is_filtered_and_exported_with_its_totals(backoffice_client):
    late = create_called_due(due_on=date(2026, 1, 31))
    create_prepared_due()
    page = get_html(backoffice_client.get(reverse("due:index"), {"state": "late"}))
    assert str(late.membership) in page
    assert "1 250" not in page
    export = (
        backoffice_client.get(reverse("due:index"), {"export": "csv"})
        .getvalue()
        .decode("utf-8-sig")
        .splitlines()
    )
    assert len(export) == 4
    assert export[-1].startswith(";Total;;;;240,00;0,00;240,00")
    late_export = (
        backoffice_client.get(reverse("due:index"), {"export": "csv", "state": "late"}).getvalue().decode()
    )
    assert late_export.count("\r\n") == 3


def test_staff_call_reduce_exempt_and_lift_exemption_of_one_due(backoffice_client):
    due = create_prepared_due(organisation=factories.OrganisationFactory(email="a@essai.invalid"))
    backoffice_client.post(on("appeler", due), {"due_on": "2100-01-01", "without_email": "on"})
    assert not Message.objects.exists()
    assert "a@essai.invalid" in get_html(backoffice_client.get(on("reduire", due)))
    page = backoffice_client.post(on("reduire", due), {"amount": "50,50", "reason": "Bureau"}, follow=True)
    assert "reste 50,50 € sur 50,50 €" in get_html(page)
    backoffice_client.post(on("exonerer", due), {"reason": "En création"})
    assert reload_due(due).state == DueState.EXEMPT
    backoffice_client.post(on("lever", due))
    assert reload_due(due).state == DueState.TO_CALL


@pytest.mark.parametrize(("data", "amount"), [({}, 365), ({"pro_rata": "on"}, 306)])
def test_newcomer_is_pointed_out_and_prorated_on_request(backoffice_client, data, amount):
    college = factories.CollegeFactory()
    create_rate(college, "365.00")
    factories.create_member(college=college)
    Membership.objects.update(active_from=date(YEAR, 3, 1))
    assert "ou 306,00 € au prorata" in get_html(backoffice_client.get(year("prepare")))
    backoffice_client.post(year("prepare"), data)
    assert reload_due(Due.objects.get()).outstanding == amount


def test_membership_page_shows_dues_and_voting_right(backoffice_client):
    DuesSettings.objects.create(arrears_suspend_vote=True, article="Article 8 des statuts")
    due = create_called_due(due_on=date(2026, 1, 31))
    page = get_html(backoffice_client.get(due.membership.get_backoffice_url()))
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
    due = create_called_due(due_on=date(2026, 1, 31))
    page = get_html(staff_client(role).get(due.membership.get_backoffice_url()))
    assert str(due.membership) in page
    for fragment in ("Vote suspendu", "Article 8 des statuts", "En retard", "120,00 €", "Reste dû"):
        assert (fragment in page) is reads, fragment


def test_dashboard_shows_uncalled_dues(backoffice_client):
    create_prepared_due()
    page = get_html(backoffice_client.get(reverse("wagtailadmin_home")))
    assert "Cotisations à appeler" in page


def test_unpaid_filter_lists_called_dues_with_a_balance(backoffice_client):
    create_prepared_due()
    unpaid = create_called_due()
    partly_paid = create_called_due()
    paid = create_called_due()
    pay(partly_paid.invoice, amount=20)
    pay(paid.invoice)
    listed = backoffice_client.get(reverse("due:index"), {"unpaid": "yes"}).context["object_list"]
    assert set(listed) == {unpaid, partly_paid}


def test_call_screen_asks_for_the_iban_while_no_way_to_pay_is_known(backoffice_client):
    create_prepared_due(organisation=factories.OrganisationFactory(email="contact@essai.invalid"))
    url = year("call_all")
    data = {"due_on": "01/01/2099"}
    assert "iban" not in backoffice_client.get(url).context["form"].fields
    set_finance_settings(iban="")
    assert "pas indiqué comment payer" in get_html(backoffice_client.post(url, data))
    assert "IBAN n’est pas valide" in get_html(backoffice_client.post(url, data | {"iban": "FR76 0000"}))
    backoffice_client.post(url, data | {"iban": IBAN})
    assert IBAN in Message.objects.get(address="contact@essai.invalid").text


def test_due_and_its_invoice_link_to_each_other(backoffice_client):
    due = create_called_due()
    assert reverse("invoice:payer", args=[due.invoice_id]) in backoffice_client.get(on("inspect", due)).text
    assert on("inspect", due) in backoffice_client.get(due.invoice.get_backoffice_url()).text


def test_bounced_call_is_shown_on_the_due_until_it_is_paid(backoffice_client):
    due = create_called_due(organisation=factories.OrganisationFactory(email="a@essai.invalid"))
    pages = (reverse("due:index"), on("inspect", due))
    drain(message_queue)
    assert not any("Non distribué" in backoffice_client.get(url).text for url in pages)
    message_queue.record_bounce(Message.objects.get().pk, BounceKind.HARD_BOUNCE)
    assert all("Non distribué" in backoffice_client.get(url).text for url in pages)
    pay(due.invoice)
    assert not any("Non distribué" in backoffice_client.get(url).text for url in pages)
