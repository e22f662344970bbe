"""Tests that certificates, invoices and the yearly report state the hours attended, not those planned."""

from datetime import time, timedelta
from decimal import Decimal

import pytest
from django.urls import reverse

from association.finance.documents import render_invoice
from association.finance.models import Invoice
from association.finance.services.invoices import issue_credit_note
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.french import format_hours, french_date
from tests import factories
from tests.clock import advance_clock
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture
from tests.training.billing.helpers import create_employer, register_employees
from training.billing.content import PER_PERSON, states_other_schedule
from training.billing.documents import render_billing_pdf
from training.billing.services.fees import correct_fee, fees_to_invoice
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course, CourseSession, SessionSlot
from training.catalogue.services import update_session_dates
from training.quality.rules import RevenueSource
from training.quality.yearly_figures import (
    get_employers_of_unknown_sector,
    get_invoiced_fees,
    get_trainee_rows,
)
from training.registration.services import attendance

pytestmark = pytest.mark.django_db


@shared_fixture
def two_days(session):
    """A session of 14 hours at 180 €."""
    Course.objects.update(hours=14)
    for slot in list(session.slots.all()):
        day = slot.day + timedelta(days=1)
        SessionSlot.objects.create(session=session, day=day, start=slot.start, end=slot.end)
    return update_session_dates(session)


def note(registration, slot, present):
    advance_clock(registration.session.ends_at + timedelta(hours=1))
    user = factories.UserFactory()
    attendance.record_attendance(
        registration=registration, slot=slot, present=present, method="paper", reason="Erreur", user=user
    )


def hold(session, *patterns):
    """Run a session with one person per pattern: "1100" attends the first two half-days out of four."""
    registrations = register_employees(create_employer()[0], session, len(patterns))
    advance_clock(session.ends_at + timedelta(hours=1))
    for index, slot in enumerate(session.slots.all()):
        for registration, pattern in zip(registrations, patterns, strict=True):
            note(registration, slot, pattern[index] == "1")
        attendance.sign(slot=slot, signatory="Dr Anne Martin")
    attendance.close(session=session)
    return registrations


def issue_document(session, kind):
    [payer] = get_session_payers(session)
    return issue(session=session, payer=payer.key, kind=kind, send=False)


def squeeze(text):
    return "".join(text.split())


def get_text(document):
    return squeeze(
        parse_pdf(
            render_invoice(document) if isinstance(document, Invoice) else render_billing_pdf(document)
        ).words
    )


def test_certificate_does_not_span_a_missed_half_day(session):
    SessionSlot.objects.create(
        session=session, day=session.slots.first().day, start=time(12, 30), end=time(13, 30)
    )
    [registration] = hold(session, "101")
    hours = [squeeze(day).partition(",")[2] for day in registration.certificates.get().content["days"]]
    assert hours == ["de9hà12h30", "de13h30à17h"]


def test_invoice_charges_and_states_the_hours_attended(two_days):
    hold(two_days, "1100", "1111")
    assert issue_document(two_days, "agreement").total == 360
    invoice = issue_document(two_days, "invoice")
    assert sorted(line.total for line in invoice.lines.all()) == [90, 180]
    text = get_text(invoice)
    assert squeeze("7 heures suivies sur 14, au prorata du prix convenu de 180,00 €") in text
    assert squeeze("14 heures par personne") not in text
    assert text.count(squeeze(french_date(two_days.slots.last().day, "l j F Y"))) == 1


@pytest.mark.parametrize("kind", ["agreement", "invoice"])
def test_short_session_of_a_long_course_states_its_own_hours(session, kind):
    Course.objects.update(hours=14)
    hold(session, "11")
    document = issue_document(CourseSession.objects.get(), kind)
    assert document.total == 180
    assert "7heures" in get_text(document) and "14heures" not in get_text(document)


def test_ten_hours_are_not_printed_in_scientific_notation(session):
    Course.objects.update(hours=10)
    register_employees(create_employer()[0], session)
    session.slots.all().delete()
    assert "10heures" in get_text(issue_document(update_session_dates(session), "quote"))


def test_manager_is_warned_of_partial_attendance_before_invoicing(two_days, staff_client):
    hold(two_days, "1110")
    page = staff_client(Role.TRAINING_MANAGER).get(reverse("billingdocument:session", args=[two_days.pk]))
    assert "n’ont suivi qu’une partie de la session" in page.text
    assert squeeze("10 heures 30 minutes suivies sur 14 heures, soit 135,00 €") in squeeze(page.text)


def test_invoice_is_refused_if_attendance_changed_since_the_page_was_displayed(session):
    [registration] = hold(session, "11")
    [payer] = get_session_payers(session)
    note(registration, session.slots.last(), False)
    with pytest.raises(BusinessRuleError, match="rechargez la page"):
        issue(session=session, payer=payer.key, kind="invoice")


def test_attendance_corrected_after_invoicing_needs_credit_note_and_new_invoice(session, staff_client):
    [registration] = hold(session, "11")
    invoice = issue_document(session, "invoice")
    client = staff_client(Role.TRAINING_MANAGER)
    assert "à refaire pour" not in client.get(session.get_backoffice_url()).text
    note(registration, session.slots.last(), False)
    assert "90,00 € dus d’après les présences" in client.get(session.get_backoffice_url()).text
    issue_credit_note(invoice=invoice, reason="Présence corrigée")
    assert fees_to_invoice().count() == 1
    invoice = issue_document(session, "invoice")
    issue_credit_note(invoice=invoice, reason="Offert")
    assert (invoice.total, fees_to_invoice().count()) == (90, 0)


def test_yearly_report_counts_as_remote_only_attendees_of_remote_half_day(session):
    afternoon = session.slots.last()
    SessionSlot.objects.filter(pk=afternoon.pk).update(modality="remote")
    remote, on_site, corrected = hold(session, "11", "10", "11")
    note(corrected, afternoon, False)
    rows = {row.registration: row.remote for row in get_trainee_rows(session.starts_at.year)}
    assert rows == {remote.pk: True, on_site.pk: False, corrected.pk: False}


def test_yearly_report_keeps_invoice_under_its_original_payer(session):
    [registration] = hold(session, "11")
    [payer] = get_session_payers(session)
    last_year = factories.today() - timedelta(days=366)
    invoice = issue(session=session, payer=payer.key, kind="invoice", on=last_year, send=False)
    issue_credit_note(invoice=invoice, reason="Autre payeur")
    correct_fee(fee=registration.fee, payer="person")
    revenue = get_invoiced_fees(last_year.year)
    assert sum(revenue.values()) == Decimal(180) and RevenueSource.INDIVIDUALS not in revenue
    assert sum(get_invoiced_fees(factories.today().year).values()) == -180


def test_yearly_report_names_the_invoiced_employers_of_unknown_sector(session):
    [registration] = hold(session, "11")
    year = issue_document(session, "invoice").issued_on.year
    employer = registration.organisation
    for sector, expected in (("unknown", [employer]), ("public", [])):
        employer.sector = sector
        employer.save()
        assert list(get_employers_of_unknown_sector(year)) == expected


def test_paid_options_are_not_prorated(session):
    [registration] = hold(session, "10")
    correct_fee(fee=registration.fee, price=Decimal(205), options_price=Decimal(25))
    invoice = issue_document(session, "invoice")
    assert invoice.total == 90 + 25
    assert squeeze("prix convenu de 180,00 € (options : 25,00 € en sus)") in get_text(invoice)


def test_invoice_that_gives_its_length_in_decimals_still_matches_its_session():
    phrases = [f", {format_hours(Decimal('1.5'))}{PER_PERSON}"]
    assert not states_other_schedule(f"Action de formation, 1,5 heure{PER_PERSON}le 3 mai.", phrases)
    assert states_other_schedule(f"Action de formation, 2,5 heures{PER_PERSON}le 3 mai.", phrases)
