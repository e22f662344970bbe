"""Tests of the yearly training report and of the list for the continuing professional development agency."""

from datetime import date, time, timedelta
from decimal import Decimal

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from association.people.models import Person
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.billing.helpers import configure_invoicing, create_employer, register_employees
from tests.training.registration.helpers import create_professional, register_people
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course, CourseSession
from training.catalogue.services import update_session_dates
from training.quality.backoffice.yearly import YearlyReport
from training.quality.rules import (
    RevenueSource,
    TraineeCategory,
)
from training.quality.yearly_figures import get_trainee_rows, get_trainer_rows
from training.registration.models import Registration
from training.registration.services.attendance import conclude_registration
from training.registration.services.certificates import sync_certificate


@shared_fixture
def held(site, course):
    """A past session with two attendees: one invoiced to a public hospital, one with an unknown status."""
    Course.objects.update(price=180, dpc_action="99 12 345")
    configure_invoicing()
    session = training_factories.create_session(Course.objects.get(pk=course.pk))
    hospital, _ = create_employer(sector="public")
    (known,) = register_employees(hospital, session)
    (unknown,) = register_people(session, create_professional(2))
    Person.objects.filter(pk=known.person_id).update(rpps="10001234565")
    for registration in (known, unknown):
        sync_certificate(registration=registration, slots=list(session.slots.all()))
    Registration.objects.update(state="attended")
    session.slots.update(day=timezone.localdate(session.starts_at) - timedelta(days=40))
    update_session_dates(session)
    session.refresh_from_db()
    (payer,) = [
        session_payer.key
        for session_payer in get_session_payers(session)
        if session_payer.organisation == hospital
    ]
    issue(session=session, payer=payer, kind="invoice", on=timezone.localdate(session.starts_at))
    return session


@pytest.mark.django_db
def test_report_lists_hours_by_status_and_links_to_fixes(manager_client, held):
    year = held.starts_at.year
    report_url = reverse("training_yearly", query={"annee": year})
    page = manager_client.get(report_url)
    assert "1 stagiaire sans statut" in page.text
    statuses_url = reverse("training_statuses", args=[year])
    (field,) = manager_client.get(statuses_url).context["form"].fields
    manager_client.post(statuses_url, {field: "employee"})
    page = manager_client.get(report_url)
    assert "sans statut" not in page.text
    lines = {label: rest for _, part_rows in page.context["parts"] for label, *rest in part_rows}
    assert lines[TraineeCategory.EMPLOYEE.label] == lines[TraineeCategory.OTHER.label] == [1, 7, None]
    assert lines["Total"] == lines["331. Santé"] == [2, 14, None]
    assert lines["3. Pouvoirs publics, pour la formation de leurs agents"] == [None, None, 180]
    assert lines["Personnes extérieures, en sous-traitance"] == [1, 7, None]
    assert "331. Santé" in manager_client.get(report_url + "&export=csv").text


@pytest.mark.django_db
def test_credit_notes_that_exceed_the_invoices_of_a_year_lower_its_total(manager_client, monkeypatch):
    fees = {RevenueSource.EMPLOYERS: Decimal(500), RevenueSource.INDIVIDUALS: Decimal(-180)}
    monkeypatch.setattr("training.quality.backoffice.yearly.get_invoiced_fees", lambda year: fees)
    _, revenue = manager_client.get(reverse("training_yearly")).context["parts"][0]
    assert [line[-1] for line in revenue] == [500, -180, 320]


@pytest.mark.django_db
def test_report_warns_of_seats_without_named_attendee(manager_client, held):
    url = reverse("training_yearly", query={"annee": held.starts_at.year})
    assert "incomplet" not in manager_client.get(url).text
    CourseSession.objects.update(external_seats_taken=12)
    assert "12 places sans nom" in manager_client.get(url).text


@pytest.mark.django_db
def test_dpc_list_exports_rpps_numbers_and_flags_missing_ones(manager_client, held):
    url = reverse("training_dpc", args=[held.pk])
    assert url in manager_client.get(held.get_backoffice_url()).text
    assert "RPPS manquant" in manager_client.get(url).text
    assert "Identité à confirmer" not in manager_client.get(url).text
    Person.objects.update(to_confirm="identity")
    assert "Identité à confirmer" in manager_client.get(url).text
    manager_client.post(url, {"number": "26.001"})
    csv_text = manager_client.get(url, {"export": "csv"}).text
    assert "99 12 345;26.001;10001234565" in csv_text


@pytest.mark.django_db
def test_session_across_new_year_counts_its_hours_in_the_year_they_were_given(site, course):
    """The report covers the hours of one financial year (Code du travail, R6352-22)."""
    session = training_factories.create_session(course)
    year = timezone.localdate().year + 1
    whole, december_only = register_people(session, create_professional(1), create_professional(2))
    december, january = session.slots.all()
    session.slots.filter(pk=december.pk).update(day=date(year, 12, 30))
    session.slots.filter(pk=january.pk).update(day=date(year + 1, 1, 4), end=time(15, 30))
    update_session_dates(session)
    for registration, slots in ((whole, [december, january]), (december_only, [december])):
        for slot in slots:
            registration.marks.create(slot=slot, present=True, method="paper")
        conclude_registration(Registration.objects.get(pk=registration.pk))
    assert [row.hours for row in get_trainee_rows(year)] == [3.5, 3.5]
    assert [(row.registration, row.hours) for row in get_trainee_rows(year + 1)] == [(whole.pk, 2)]
    assert [row.hours for number in (year, year + 1) for row in get_trainer_rows(number)] == [3.5, 2]


@pytest.mark.parametrize(("day", "year"), [("2031-01-02", 2030), ("2031-05-31", 2030), ("2031-06-01", 2031)])
def test_report_opens_on_last_year_until_it_is_due(rf, day, year):
    with time_machine.travel(f"{day} 12:00+00:00"):
        assert YearlyReport(request=rf.get("/")).year == year
