"""Tests of the services that follow invoices on Chorus Pro."""

import io
import zipfile
from datetime import date

import pytest

from association.finance.journal.models import FinancialYear
from association.finance.models import Invoice
from association.finance.services import chorus_pro
from association.finance.services.invoices import Customer
from association.membership.models import Due
from association.organisations.models import Organisation
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import make_invoice, set_finance_settings
from tests.association.finance.rows import ago, create_credit_note, create_invoice, create_payment
from tests.association.row_factories import create_member, create_membership
from tests.effects import record_effects
from tests.factories import CollegeFactory, OrganisationFactory, PersonFactory
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]
SIRET = "26810001300013"
NETWORK_SIRET = "73282932000074"


@shared_fixture
def hospital():
    return OrganisationFactory(sector="public", siret=SIRET)


def read(field, *invoices):
    return [Invoice.objects.values_list(field, flat=True).get(pk=row.pk) for row in invoices]


@pytest.mark.parametrize(
    ("required", "fields", "missing"),
    [
        (False, {}, []),
        (False, {"organisation": None, "siret": "", "seller": {"siret": ""}}, ["SIRET du", "n° SIRET"]),
        (True, {}, ["code ser", "n° d’eng"]),
        (True, {"service_code": "DAF", "order_number": "7" * 50}, []),
        (False, {"order_number": "7" * 51}, ["n° d’eng"]),
    ],
)
def test_references_are_missing_if_the_portal_or_the_buyer_requires_them(required, fields, missing):
    buyer = Organisation(requires_service_code=required, requires_order_number=required)
    invoice = Invoice(**{"organisation": buyer, "siret": SIRET, "seller": {"siret": NETWORK_SIRET}} | fields)
    assert [" ".join(name.split())[:8] for name in chorus_pro.get_missing_references(invoice)] == missing


@pytest.mark.parametrize(
    ("sector", "siret", "count"),
    [("unknown", None, 3), ("unknown", SIRET, 0), ("public", None, 2), ("private", None, 0)],
)
def test_details_are_asked_only_of_those_who_may_be_public(sector, siret, count):
    organisation = OrganisationFactory.build(sector=sector, siret=siret, requires_service_code=True)
    assert len(chorus_pro.get_missing_details(organisation)) == count


def test_sector_is_asked_of_the_members_and_debtors_that_have_no_siret():
    member = create_member()
    debtor = OrganisationFactory()
    create_invoice(organisation=debtor)
    create_invoice(0, organisation=OrganisationFactory())
    create_member(sector="private")
    create_member(siret=NETWORK_SIRET)
    assert set(chorus_pro.get_customers_of_unknown_sector()) == {member, debtor}


def test_customer_is_corrected_for_good_and_its_invoices_to_deposit_are_completed():
    customer = OrganisationFactory(manual_fields=["address"])
    waiting = create_invoice(organisation=customer, issued_on=today(), due_on=today())
    deposited = create_invoice(organisation=customer, deposited_on=today())
    values = {"sector": "public", "siret": SIRET, "service_code": "DAF", "billing_email": "daf@ch.invalid"}
    with record_effects() as effects:
        chorus_pro.update_customer(organisation=customer, values=values)
    customer = Organisation.objects.get(pk=customer.pk)
    assert {name: getattr(customer, name) for name in values} == values
    assert customer.manual_fields == ["address", "sector", "siret"]
    assert read("siret", waiting, deposited) == [SIRET, ""]
    assert (effects.actions[-2:], effects.emails) == (["wagtail.edit", "finance.chorus_pro"], [])
    with record_effects() as effects:
        chorus_pro.update_customer(organisation=customer, values=values)
    assert effects.actions == []


def test_only_a_corrected_sector_or_siret_is_protected_from_the_next_import(hospital):
    chorus_pro.update_customer(organisation=hospital, values={"sector": "public", "service_code": "DAF"})
    assert Organisation.objects.get().manual_fields == []


def test_invoice_takes_only_the_references_that_it_lacks_and_only_dues_take_the_order_number(hospital):
    hospital.order_number = "EJ-1"
    hospital.order_year = 2026
    call = create_invoice(organisation=hospital, siret="26810001300021")
    Due.objects.create(
        membership=create_membership(hospital), college=CollegeFactory(), year=2026, amount=100, invoice=call
    )
    for document in (call, create_credit_note(call)):
        assert chorus_pro.get_known_references(document) == {"order_number": "EJ-1"}
    assert chorus_pro.get_known_references(create_invoice(organisation=hospital)) == {"siret": SIRET}
    assert chorus_pro.get_known_references(create_invoice()) == {}
    call.organisation = OrganisationFactory()  # A merger has transferred the due.
    assert chorus_pro.get_dues_year(call) is None


def test_invoice_of_a_closed_year_or_of_a_merged_entity_is_not_completed(hospital):
    FinancialYear.objects.create(year=2020, closed_on=today())
    merged = make_invoice(customer=Customer("Ancien hôpital"))
    merged.organisation = hospital
    without_siret = OrganisationFactory()
    invoices = {
        create_invoice(organisation=hospital, issued_on=date(2020, 12, 31)): False,
        create_invoice(organisation=hospital, siret=NETWORK_SIRET): False,
        create_invoice(organisation=hospital, siret="26810001300021"): True,
        create_invoice(organisation=without_siret, siret=SIRET): True,
        create_invoice(siret=SIRET): True,
        merged: False,
        make_invoice(customer=Customer("Hôpital", organisation=hospital)): True,
    }
    assert {invoice: chorus_pro.can_complete(invoice) for invoice in invoices} == invoices


def test_invoice_takes_the_siret_of_the_network_only_if_it_has_none():
    set_finance_settings(siret="35600000000048")
    invoices = [create_invoice(seller={"name": "Réseau", "siret": siret}) for siret in ("", NETWORK_SIRET)]
    with record_effects() as effects:
        chorus_pro.complete_references(invoices=invoices)
    expected = [{"name": "Réseau", "siret": siret} for siret in ("35600000000048", NETWORK_SIRET)]
    assert read("seller", *invoices) == expected
    assert [entry.data["fields"] for entry in effects.entries] == [["seller_siret"]]


def test_batch_holds_one_file_for_each_complete_factur_x_up_to_a_limit(monkeypatch):
    monkeypatch.setattr(chorus_pro, "MAX_BATCH_SIZE", 2)
    invoices = [create_invoice(siret=SIRET) for _ in range(2)]
    archive = zipfile.ZipFile(io.BytesIO(chorus_pro.build_batch(invoices)))
    assert archive.namelist() == [f"{invoice.number}.pdf" for invoice in invoices]
    plain = create_credit_note(create_invoice(siret=SIRET, number="H2020-0001"))
    for refused, message in (
        (invoices * 2, "au plus"),
        ([create_invoice()], "il manque"),
        ([plain], "unité"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            chorus_pro.build_batch(refused)


def test_deposit_ends_a_rejection_and_an_earlier_deposit_keeps_its_day():
    rejected = create_invoice(rejected_on=ago(1), rejection_reason="Doublon")
    deposited = create_invoice(deposited_on=ago(5))
    with record_effects() as effects:
        chorus_pro.record_deposit(invoices=[rejected, deposited], deposited_on=today())
    assert read("deposited_on", rejected, deposited) == [today(), ago(5)]
    assert read("rejected_on", rejected) == [None]
    assert (effects.actions, effects.emails) == (["finance.chorus_pro"], [])


def test_day_of_a_deposit_is_corrected_between_the_issue_and_today_or_undone():
    invoice = create_invoice(deposited_on=today())
    for day in (ago(91), ago(-1)):
        with pytest.raises(BusinessRuleError, match="date de dépôt"):
            chorus_pro.correct_deposit_date(invoice=invoice, deposited_on=day)
    for day in (ago(90), None):
        with record_effects() as effects:
            chorus_pro.correct_deposit_date(invoice=invoice, deposited_on=day)
        assert (read("deposited_on", invoice), effects.actions) == ([day], ["finance.chorus_pro"])


def test_rejected_invoice_is_to_deposit_again_even_if_it_is_paid_in_part():
    invoice, other = (create_invoice(deposited_on=today()) for _ in range(2))
    create_payment(invoice, amount=10)
    with record_effects() as effects:
        chorus_pro.record_rejection(invoice=invoice, reason="Doublon")
    assert read("deposited_on", invoice, other) == [None, today()]
    assert read("rejection_reason", invoice) == ["Doublon"]
    assert (effects.actions, effects.emails) == (["finance.reject"], [])


def test_only_a_deposited_document_that_is_not_paid_is_rejected():
    paid = create_invoice(deposited_on=today())
    create_payment(paid)
    for invoice, message in ((create_invoice(), "pas noté"), (paid, "déjà payé")):
        with pytest.raises(BusinessRuleError, match=message):
            chorus_pro.record_rejection(invoice=invoice, reason="Doublon")
    chorus_pro.record_rejection(invoice=create_credit_note(paid, deposited_on=today()), reason="Doublon")


def test_rejected_invoice_is_known_to_be_corrected_only_by_a_change_of_references():
    corrected, waiting, never_rejected = (create_invoice(deposited_on=today()) for _ in range(3))
    for invoice in (corrected, waiting):
        chorus_pro.record_rejection(invoice=invoice, reason="Service inconnu")
    for invoice in (corrected, never_rejected):
        chorus_pro.audit.record(invoice, "finance.chorus_pro")
    chorus_pro.audit.record(waiting, "finance.remind")
    assert chorus_pro.get_corrected_since_rejection(Invoice.objects.all()) == [corrected]


def test_corrected_reference_reaches_the_credit_notes_to_deposit_and_keeps_the_former_files():
    invoice = create_invoice(siret=SIRET, service_code="DAF")
    waiting = create_credit_note(invoice)
    deposited = create_credit_note(invoice, deposited_on=today())
    with record_effects() as effects:
        for _ in range(2):
            chorus_pro.correct_references(invoice=invoice, order_number="EJ-42")
    assert read("order_number", invoice, waiting, deposited) == ["EJ-42", "EJ-42", ""]
    assert (read("siret", invoice), read("service_code", invoice)) == ([SIRET], ["DAF"])
    assert [file.reason for file in invoice.issued_documents.all()] == ["", "Références corrigées"]
    assert (effects.actions, effects.emails) == (["finance.chorus_pro"] * 2, [])


def test_siret_is_corrected_only_within_its_legal_entity_and_never_for_a_person():
    invoice = create_invoice(siret=SIRET)
    for siret in (NETWORK_SIRET, ""):
        with pytest.raises(BusinessRuleError, match="par un avoir"):
            chorus_pro.correct_references(invoice=invoice, siret=siret)
    with pytest.raises(BusinessRuleError, match="une personne"):
        chorus_pro.correct_references(invoice=create_invoice(person=PersonFactory()), order_number="1")
    chorus_pro.correct_references(invoice=invoice, siret="26810001300021")
    assert read("siret", invoice) == ["26810001300021"]
