"""Tests of the back-office dues screens: overview, actions and detail page."""

from datetime import date
from decimal import Decimal

import pytest
from django.urls import reverse

from association.membership.dues.services import dues as services
from association.membership.dues.services.payments import record_payment
from association.membership.models import Due, DuesRate, DuesSettings, Payment
from cms.backoffice.roles import Role
from cms.mail.bounce_reports import BounceKind
from cms.mail.message_queue import message_queue
from cms.mail.models import Message
from cms.mail.sender import drain
from tests import factories
from tests.association.membership.dues import AG, called, owing, rate, read, set_dues_settings
from tests.association.membership.test_proposals_services import make_representative
from tests.cms.backoffice.forms import shown

pytestmark = pytest.mark.django_db
YEAR = 2026


def year(slug):
    return reverse(f"due:{slug}", args=[YEAR])


def on(slug, due):
    return reverse(f"due:{slug}", args=[due.pk])


def test_yearly_workflow_from_previous_rates_to_calls(staffer):
    set_dues_settings()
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
    response = staffer.post(year("call_all"), {"due_on": "2100-01-01"}, follow=True)
    assert "2 cotisations appelées, 1 e-mail envoyé" in shown(response)
    assert Message.objects.count() == 1
    second_response = staffer.post(year("call_all"), {"due_on": "2100-01-01"})
    assert f"Les cotisations de {YEAR} sont toutes appelées" in shown(second_response)


def test_due_added_after_preview_requires_new_preview(staffer):
    owing()
    data = {"due_on": "2100-01-01", "preview_hash": staffer.get(year("call_all")).context["preview_hash"]}
    owing()
    response = staffer.post(year("call_all"), data)
    assert "Cette liste a changé" in shown(response)
    assert not Due.objects.exclude(called_on=None).exists()
    assert f'name="preview_hash" value="{response.context["preview_hash"]}"' in response.text
    staffer.post(year("call_all"), data | {"preview_hash": response.context["preview_hash"]})
    assert Due.objects.exclude(called_on=None).count() == 2


def test_yearly_actions_explain_why_nothing_was_done(staffer):
    """Regression: a past deadline showed « Il n’y a plus rien à appeler » although dues remained to call."""
    set_dues_settings()
    assert "préparez d’abord l’année" in shown(staffer.post(year("call_all"), {"due_on": "2100-01-01"}))
    assert "le réseau n’a pas d’adhérent" in shown(staffer.post(year("prepare")))
    college = factories.CollegeFactory(name="Établissements d’essai")
    factories.member(college=college)
    assert "aucun montant n’est fixé pour « Établissements d’essai »" in shown(staffer.post(year("prepare")))
    assert f"aucun n’est fixé pour {YEAR - 1}" in shown(staffer.post(year("copy_rates"), {"decision": AG}))
    owing(), owing()
    refused = shown(staffer.post(year("call_all"), {"due_on": "2020-01-01"}))
    assert refused.count("L’échéance ne peut pas être dans le passé.") == 1
    assert "1 adhérent sans adresse" not in refused
    assert "2 adhérents sans adresse e-mail : ajoutez celle d’un représentant" in refused
    assert not Due.objects.exclude(called_on=None).exists()


def test_overview_and_export_total_per_college(staffer):
    first, second = factories.CollegeFactory(name="Collège A"), factories.CollegeFactory(name="Collège B")
    record_payment(due=called(college=first), amount=Decimal("20.00"), received_on=date(2026, 2, 1))
    called(college=first, due_on=date(2026, 1, 31))
    owing(college=second, amount="0.00")
    page = shown(staffer.get(year("year")))
    for expected in ("Collège A", "Collège B", "240,00 €", "220,00 €", "1 cotisation en retard"):
        assert expected in page, expected
    lines = staffer.get(year("year"), {"export": "csv"}).content.decode("utf-8-sig").splitlines()
    assert lines[0] == "Collège;Adhérents;Dû;Reçu;Reste dû;dont en retard;Exonéré"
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


def test_payment_accepts_decimal_comma_and_receipt_downloads(staffer):
    due = called()
    assert "Il reste 120,00 € à recevoir" in shown(staffer.get(on("payer", due)))
    data = {"amount": "50,50", "received_on": "2026-02-01", "means": "cheque", "reference": "n° 12"}
    response = staffer.post(on("payer", due), data, follow=True)
    assert "le paiement est enregistré" in shown(response)
    assert "69,50 €" in shown(response)
    receipt = Payment.objects.get().receipt
    pdf = staffer.get(reverse("due:receipt", args=[receipt.pk]))
    assert pdf.content.startswith(b"%PDF")
    assert receipt.full_number in pdf.headers["Content-Disposition"]
    too_much = staffer.post(on("payer", due), data | {"amount": "69,51"})
    assert "Il reste 69,50 € à payer" in shown(too_much)


def test_cancelling_payment_keeps_both_entries(staffer):
    due = called()
    payment = record_payment(due=due, amount=Decimal("120.00"), received_on=date(2026, 2, 1))
    url = reverse("due:cancel_payment", args=[payment.pk])
    assert url in shown(staffer.get(due.get_backoffice_url()))
    assert "garde son numéro" in shown(staffer.get(url))
    page = shown(staffer.post(url, {"reason": "Chèque sans provision"}, follow=True))
    for expected in ("120,00 €", "-120,00 €", "annulé", "Chèque sans provision"):
        assert expected in page, expected
    assert read(due).outstanding == Decimal("120.00")


def test_staff_call_remind_exempt_and_lift_exemption_of_one_due(staffer):
    due = owing(organisation=factories.OrganisationFactory(email="a@essai.invalid"))
    staffer.post(on("appeler", due), {"due_on": "2100-01-01"})
    Due.objects.update(called_on=date(2026, 1, 1), due_on=date(2026, 1, 31))
    assert "a@essai.invalid" in shown(staffer.get(on("relancer", due)))
    assert "le rappel est envoyé" in shown(staffer.post(on("relancer", due), follow=True))
    assert "une relance au plus" in shown(staffer.post(on("relancer", due)))
    staffer.post(on("exonerer", due), {"reason": "En création"})
    assert read(due).state == "exempt"
    staffer.post(on("lever", due))
    assert read(due).state == "late"


def test_overdue_members_are_reminded_in_bulk_after_preview(staffer):
    called(organisation=factories.OrganisationFactory(email="a@essai.invalid"), due_on=date(2026, 1, 31))
    preview = shown(staffer.get(year("remind_all")))
    assert "a@essai.invalid" in preview
    assert "1 rappel parti" in shown(staffer.post(year("remind_all"), follow=True))
    assert "ont été relancées il y a moins de 21 jours" in shown(staffer.post(year("remind_all")))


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


@pytest.mark.parametrize(
    ("role", "reads"),
    [(Role.TRAINING_MANAGER, False), (Role.GOVERNANCE_SECRETARY, True), (Role.NETWORK_ADMINISTRATOR, True)],
)
def test_reminders_on_person_page_require_dues_permission(staff_client, role, reads):
    organisation = factories.OrganisationFactory(display_name="Clinique des Essais")
    person = make_representative(organisation).person
    services.send_dues_reminder(due=called(organisation=organisation, due_on=date(2026, 1, 31)))
    page = shown(staff_client(role).get(reverse("person:inspect", args=[person.pk])))
    assert "Derniers e-mails envoyés" in page
    assert ("cotisation 2026 de Clinique des Essais" in page) is reads


def test_dashboard_shows_uncalled_and_overdue_dues(staffer):
    owing()
    called(due_on=date(2026, 1, 31))
    page = shown(staffer.get(reverse("wagtailadmin_home")))
    assert "Cotisations à appeler" in page
    assert "Cotisations en retard" in page


def test_unpaid_filter_lists_called_dues_with_a_balance(staffer):
    owing()
    unpaid, partly_paid, paid = called(), called(), called()
    record_payment(due=partly_paid, amount=Decimal("20.00"), received_on=date(2026, 1, 3))
    record_payment(due=paid, amount=paid.amount, received_on=date(2026, 1, 3))
    listed = staffer.get(reverse("due:index"), {"unpaid": "yes"}).context["object_list"]
    assert set(listed) == {unpaid, partly_paid}


def test_partly_paid_uncalled_due_is_counted_and_listed(staffer):
    uncalled_due, called_due = owing(), called()
    for due in (uncalled_due, called_due):
        record_payment(due=due, amount=Decimal("20.00"), received_on=date(2026, 1, 3))
    dashboard = shown(staffer.get(reverse("wagtailadmin_home")))
    assert "Cotisations à appeler" in dashboard
    assert f"{reverse('due:index')}?waiting=yes" in dashboard
    page = shown(staffer.get(reverse("due:index"), {"waiting": "yes"}))
    assert str(uncalled_due.membership) in page
    assert str(called_due.membership) not in page
    preview = shown(staffer.get(year("call_all")))
    assert str(uncalled_due.membership) in preview
    assert "100,00 €" in preview


@pytest.mark.parametrize("action", ["call_all", "remind_all", "appeler", "relancer"])
def test_call_and_reminder_screens_ask_how_to_pay_while_the_setting_is_empty(staffer, action):
    organisation = factories.OrganisationFactory(email="contact@essai.invalid")
    if action in ("call_all", "appeler"):
        due = owing(organisation=organisation)
    else:
        due = called(due_on=date(YEAR, 1, 6), organisation=organisation)
    url, data = year(action) if action.endswith("_all") else on(action, due), {"due_on": "01/01/2099"}
    assert "how_to_pay" not in staffer.get(url).context["form"].fields
    set_dues_settings(how_to_pay="")
    messages = Message.objects.filter(address=organisation.email)
    sent_count = messages.count()

    assert "Indiquez aux adhérents comment payer" in shown(staffer.post(url, data))
    assert messages.count() == sent_count

    staffer.post(url, data | {"how_to_pay": "IBAN FR76 0000"})
    assert (DuesSettings.current().how_to_pay, messages.count()) == ("IBAN FR76 0000", sent_count + 1)


def test_bounced_call_is_shown_on_the_due_until_it_is_paid(staffer):
    due = called(organisation=factories.OrganisationFactory(email="a@essai.invalid"))
    pages = (reverse("due:index"), on("inspect", due))
    drain(message_queue)
    assert not any("Non distribué" in staffer.get(url).text for url in pages)
    message_queue.record_bounce(Message.objects.get().pk, BounceKind.HARD_BOUNCE)
    assert all("Non distribué" in staffer.get(url).text for url in pages)
    record_payment(due=due, amount=due.amount, received_on=factories.today(), means="transfer")
    assert not any("Non distribué" in staffer.get(url).text for url in pages)
