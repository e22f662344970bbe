"""Tests of the back-office dues screens: overview, actions and detail page."""

from datetime import date
from decimal import Decimal

import pytest
from django.contrib.auth.models import Permission
from django.urls import reverse

from association.finance.services.sending import resend_invoice
from association.membership.dues.backoffice.call_forms import RatesForm
from association.membership.dues.services import dues
from association.membership.models import Due, DuesRate, DuesSettings, Membership
from cms.backoffice.roles import Role
from cms.core.french import euros
from cms.mail.bounce_reports import BounceKind
from cms.mail.message_queue import message_queue
from cms.mail.models import Message
from cms.mail.sender import drain
from tests import factories
from tests.association.finance.factories import IBAN, set_finance_settings
from tests.association.finance.rows import ago, create_payment
from tests.association.membership.dues_factories import (
    AG,
    create_prepared_due,
    create_rate,
    reload_due,
)
from tests.association.membership.rows import create_due, create_membership
from tests.cms.backoffice.helpers import get_html

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]
YEAR = 2026


def year(slug):
    return reverse(f"due:{slug}", args=[YEAR])


def on(slug, due):
    return reverse(f"due:{slug}", args=[due.pk])


def test_first_call_takes_two_forms_on_a_site_without_settings(admin_client):
    this_year = factories.today().year
    college = factories.CollegeFactory()
    for name, email in (("Clinique A", "a@essai.invalid"), ("Clinique B", "")):
        factories.create_member(
            factories.OrganisationFactory(display_name=name, email=email), college=college
        )
    url = admin_client.get(reverse("due:call")).url
    assert url == reverse("due:rates", args=[this_year])
    errors = admin_client.post(url).context["form"].errors
    assert set(errors) == {f"amount_{college.pk}", "decision", "name", "address", "siret", "iban"}

    rates = {f"amount_{college.pk}": "1250,50", "decision": AG}
    seller = {"name": "Onco Essai", "address": "1 rue Neuve", "siret": "732 829 320 00074", "iban": IBAN}
    refused = admin_client.post(url, rates | seller | {"siret": "732829320", "iban": "FR76 0000"})
    assert set(refused.context["form"].errors) == {"siret", "iban"}
    assert not DuesRate.objects.exists()
    preview = admin_client.post(url, rates | seller, follow=True)
    for expected in ("2 appels à envoyer, 2 501,00 €", "a@essai.invalid", "1 adhérent sans adresse"):
        assert expected in get_html(preview), expected
    assert not admin_client.get(url).context["form"].seller_fields

    url = reverse("due:call_all", args=[this_year])
    data = {"dues": preview.context["form"]["dues"].value(), "opening": "Merci de votre fidélité."}
    refused = get_html(admin_client.post(url, data | {"due_on": "2020-01-01", "dues": data["dues"][:1]}))
    assert "ne peut pas précéder" in refused and "1 appel à envoyer, 1 250,50 €" in refused
    data["due_on"] = "2100-01-01"
    assert "2 cotisations appelées. Un e-mail" in get_html(admin_client.post(url, data, follow=True))
    text = Message.objects.get(address="a@essai.invalid").text
    assert IBAN in text and "Merci de votre fidélité." in text
    printed = Due.objects.first().invoice.seller
    assert (printed["name"], printed["siret"]) == ("Onco Essai", "73282932000074")
    assert "n’est à appeler" in admin_client.post(url, data, follow=True).text


def test_network_details_are_asked_only_of_those_who_may_set_them(create_staff_user):
    form = RatesForm(year=YEAR, user=create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))
    assert form.seller_field_names == ["siret", "iban", "how_to_pay"]
    assert "son adresse" in form.seller_refusal


def test_rates_are_saved_without_calling_and_waiting_dues_follow_them(backoffice_client):
    college = factories.CollegeFactory()
    factories.create_member(college=college)
    data = {f"amount_{college.pk}": "100", "decision": AG, "save_only": "1"}
    backoffice_client.post(year("rates"), data)
    assert DuesRate.objects.get().amount == 100
    assert not Due.objects.exists()
    dues.prepare_dues(year=YEAR)
    backoffice_client.post(year("rates"), data | {f"amount_{college.pk}": "80"})
    assert DuesRate.objects.get().amount == Due.objects.get().amount == 80


def test_call_that_lacks_the_order_number_of_its_year_is_set_apart(backoffice_client):
    set_finance_settings()
    outdated, ready = (
        create_due(
            create_membership(requires_order_number=True, order_number=number, order_year=year), year=YEAR
        )
        for number, year in (("EJ-ANCIEN", YEAR - 1), ("EJ-0042", YEAR))
    )
    page = backoffice_client.get(year("call_all"))
    assert "EJ-0042" in page.text and "EJ-ANCIEN" not in page.text
    assert ([row.due for row in page.context["held_rows"]], page.context["ticked"]) == ([outdated], [ready])


def test_due_added_after_preview_requires_new_preview(backoffice_client):
    data = {
        "dues": [create_prepared_due().pk],
        "due_on": "2100-01-01",
        "preview_hash": backoffice_client.get(year("call_all")).context["preview_hash"],
    }
    create_prepared_due()
    response = backoffice_client.post(year("call_all"), data)
    assert "Cette liste a changé" in get_html(response)
    assert not Due.objects.exclude(invoice=None).exists()
    assert f'name="preview_hash" value="{response.context["preview_hash"]}"' in response.text
    backoffice_client.post(year("call_all"), data | {"preview_hash": response.context["preview_hash"]})
    assert Due.objects.exclude(invoice=None).count() == 1


def test_list_opens_on_this_year_unpaid_first_under_its_bar(backoffice_client):
    paid, pending, late = (
        create_due(create_membership(), 120, call={"due_on": ago(days)}) for days in (0, 0, 1)
    )
    create_due(late.membership, year=late.year - 1)
    create_payment(paid.invoice, amount=120)
    create_payment(late.invoice, amount=20)
    page = backoffice_client.get(reverse("due:index"))
    assert list(page.context["object_list"]) == [late, pending, paid]
    bar = page.context["view"].get_summary_bar()
    assert bar.title.endswith(euros(Decimal(360)))
    assert [part.figure for part in bar.parts] == [euros(Decimal(amount)) for amount in (140, 120, 100)]
    assert list(backoffice_client.get(f"{bar.parts[0].url}&unpaid=yes").context["object_list"]) == [late]


def test_list_is_exported_with_its_totals(backoffice_client):
    for call in ({}, None):
        create_due(create_membership(), 120, call=call)
    export = backoffice_client.get(reverse("due:index"), {"export": "csv"}).getvalue().decode().splitlines()
    assert len(export) == 4
    assert export[-1].startswith(";Total;;;;240,00;0,00;240,00")


def test_newcomer_is_prorated_on_request(backoffice_client):
    college = factories.CollegeFactory()
    create_rate(college, "365.00")
    factories.create_member(college=college)
    Membership.objects.update(active_from=date(YEAR, 3, 1))
    set_finance_settings()
    backoffice_client.post(year("rates"), {"pro_rata": "on", f"amount_{college.pk}": "365", "decision": AG})
    assert reload_due(Due.objects.get()).outstanding == 306


@pytest.mark.parametrize(
    ("role", "reads"),
    [
        (Role.TRAINING_MANAGER, False),
        (Role.GOVERNANCE_SECRETARY, True),
    ],
)
def test_balance_on_membership_page_requires_dues_permission(staff_client, role, reads):
    DuesSettings.objects.create(arrears_suspend_vote=True, article="Article 8 des statuts")
    due = create_due(create_membership(), 120, call={})
    page = get_html(staff_client(role).get(due.membership.get_backoffice_url()))
    assert str(due.membership) in page
    for fragment in ("Vote suspendu", "Article 8 des statuts", "En retard", "120,00 €"):
        assert (fragment in page) is reads, fragment


def test_call_of_one_due_asks_for_the_iban_while_no_way_to_pay_is_known(backoffice_client):
    due = create_prepared_due(organisation=factories.OrganisationFactory(email="contact@essai.invalid"))
    url = on("appeler", due)
    data = {"due_on": "01/01/2099"}
    assert "iban" not in backoffice_client.get(url).context["form"].fields
    set_finance_settings(iban="")
    assert "Indiquez comment payer" in get_html(backoffice_client.post(url, data))
    assert "IBAN n’est pas valide" in get_html(backoffice_client.post(url, data | {"iban": "FR76 0000"}))
    backoffice_client.post(url, data | {"iban": IBAN})
    assert IBAN in Message.objects.get(address="contact@essai.invalid").text


def test_bounced_call_is_shown_on_the_due_until_it_is_paid(backoffice_client):
    due = create_due(create_membership(), call={})
    resend_invoice(invoice=due.invoice, email="a@essai.invalid")
    drain(message_queue)
    message_queue.record_bounce(Message.objects.get().pk, BounceKind.HARD_BOUNCE)
    assert "Non distribué" in backoffice_client.get(on("inspect", due)).text
    create_payment(due.invoice)
    assert "Non distribué" not in backoffice_client.get(on("inspect", due)).text


def test_rates_are_refused_to_a_user_who_may_only_call(backoffice_client):
    Permission.objects.get(codename="change_duesrate").group_set.clear()
    data = {f"amount_{factories.CollegeFactory().pk}": "100", "decision": AG, "save_only": "1"}
    assert "ne permet pas de fixer les tarifs" in backoffice_client.post(year("rates"), data).text
    assert not DuesRate.objects.exists()
