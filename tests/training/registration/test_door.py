"""Tests of the door of a paid event: who has paid, payments on the spot, walk-ins and replacements."""

import pytest
import time_machine
from django.urls import reverse

from association.finance.models import Invoice, Payment
from association.finance.services.files import get_invoice_pdf
from association.people.models import Affiliation, Person
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture
from tests.training.billing.helpers import configure_invoicing, create_employer, register_employees
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import create_professional
from training.billing.services.door import collect_payment, get_payment_statuses
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course, CourseSession, CourseTrainer, TicketType, Trainer
from training.registration.backoffice.seat_assignment import WalkInForm
from training.registration.services import attendance, replacing, speakers, walk_ins
from training.registration.services.registering import register

pytestmark = pytest.mark.django_db


@shared_fixture
def congress(course):
    configure_invoicing()
    Course.objects.update(kind=Course.Kind.EVENT)
    return make_congress(course)


def get_labels(session):
    return [status.label.replace("\xa0", " ") for _, status in sorted(get_payment_statuses(session).items())]


def invoice_first_payer(session):
    return issue(session=session, payer=get_session_payers(session)[0].key, kind="invoice", send=False)


def test_what_a_participant_owes_is_collected_once(congress):
    session = congress.session
    [employee] = register_employees(create_employer()[0], session)
    nurse, _ = register(session=session, person=create_professional(2), options=[congress.lunch])
    assert get_labels(session) == ["À facturer à l’employeur", "Doit 105,00 €"]
    invoice_first_payer(session)
    user = factories.UserFactory()
    with pytest.raises(BusinessRuleError, match="doit maintenant 105"):
        collect_payment(registration=nurse, amount=80, means="cash", user=user)
    payment = collect_payment(registration=nurse, amount=nurse.agreed_price, means="cash", user=user)
    assert (payment.person, payment.amount, payment.reference) == (nurse.person, 105, "Espèces")
    assert get_labels(session) == ["Facturé à l’employeur", "Payé"]
    for registration in (nurse, employee):
        with pytest.raises(BusinessRuleError, match="plus rien à payer"):
            collect_payment(registration=registration, amount=105, means="cash", user=user)


def test_colleague_takes_the_seat_and_the_invoice_at_the_door(congress):
    session = congress.session
    [holder] = register_employees(create_employer()[0], session)
    holder.options.add(congress.pain)
    old_invoice = invoice_first_payer(session)
    morning = session.slots.first()
    user = factories.UserFactory()
    colleague = factories.create_person(last_name="Remplaçante")
    with time_machine.travel(morning.ends_at):
        replacement = replacing.replace_by_staff(
            registration=holder, person=colleague, slot=morning, user=user
        )
        with pytest.raises(BusinessRuleError, match="est déjà enregistrée"):
            replacing.replace_by_staff(registration=replacement, person=holder.person, user=user)
    assert (replacement.ticket_type, list(replacement.options.all())) == (holder.ticket_type, [congress.pain])
    assert replacement.get_attended_slots() == [morning]
    invoice = get_payment_statuses(session)[replacement.pk].invoice
    assert invoice != old_invoice
    assert (invoice.customer_name, invoice.total) == (old_invoice.customer_name, old_invoice.total)
    assert invoice.lines.get().label == colleague.formal_name


def test_newcomer_is_found_by_address_and_name_and_a_namesake_gets_no_new_address(congress):
    known = factories.create_person(first_name="Anne", last_name="Martin", email="service@exemple.invalid")
    arguments = {
        "session": congress.session,
        "email": "service@exemple.invalid",
        "user": factories.UserFactory(),
    }
    assert walk_ins.get_or_create_newcomer(first_name="anne", last_name="MARTIN", **arguments) == known
    assert walk_ins.get_or_create_newcomer(first_name="Zoé", last_name="Durand", **arguments) != known
    arguments |= {"email": "autre@exemple.invalid", "known": known}
    assert walk_ins.get_or_create_newcomer(first_name="Anne", last_name="Martin", **arguments) == known
    assert known.emails.count() == 1


def test_walk_in_joins_a_full_room_and_pays_and_only_billing_staff_collect(congress, staff_client):
    session = congress.session
    remote = TicketType.objects.create(
        course=session.course, label="Visio", price=30, is_remote=True, sort_order=2
    )
    CourseSession.objects.update(modality="hybrid")
    session = CourseSession.objects.get()
    seated, _ = register(session=session, person=create_professional(1), options=[congress.pain])
    register(session=session, person=create_professional(2), ticket_type=remote)
    CourseSession.objects.update(capacity=2)
    data = {
        "first_name": "Noé",
        "last_name": "Zola",
        "email": "noe@exemple.invalid",
        "ticket_type": seated.ticket_type_id,
        f"question_{congress.pain.question_id}": congress.pain.pk,
        f"question_{congress.lunch.question_id}": [congress.lunch.pk],
        "means": "cheque",
        "has_arrived": "on",
    }
    door = reverse("registration:check_in", args=[session.pk])
    with time_machine.travel(session.starts_at):
        manager = staff_client(Role.TRAINING_MANAGER)
        for _ in range(2):
            assert manager.post(reverse("registration:walk_in", args=[session.pk]), data).url == door
        assert Person.objects.filter(last_name="Zola").count() == 1
        assert (Payment.objects.get().amount, Invoice.objects.get().state) == (105, "paid")
        text = " ".join(parse_pdf(get_invoice_pdf(Invoice.objects.get())).words.split())
        assert "acquittée" in text and "payés par chèque" in text and "au plus tard" not in text
        manager.post(door, {"collect": f"{seated.pk} transfer 80.00"})
        page = manager.get(door, {"q": "zola"})
        assert (page.context["present_count"], page.context["expected_count"]) == (2, 2)
        assert "Plein tarif · Douleur · Déjeuner" in page.text
        correction = reverse(
            "registration:correct", args=[seated.pk], query={"demi-journee": session.slots.first().pk}
        )
        assert manager.get(correction).context["back_url"] == door
        officer = staff_client(Role.COMMUNICATION_OFFICER)
        assert officer.post(door, {"collect": f"{seated.pk} cash 80.00"}).url == "/admin/"
    assert Payment.objects.count() == 2


def test_walk_in_form_asks_whom_to_bill_unless_it_is_known(congress):
    def get_errors(**data):
        data = {"first_name": "Noé", "last_name": "Zola", "payer": "employer"} | data
        return list(WalkInForm(data, session=congress.session, slots=[], can_collect=True).errors)

    assert get_errors() == get_errors(organisation="Cabinet inconnu") == ["billed_to"]
    assert get_errors(payer="fund") == ["fund"]
    assert get_errors(billed_to="Clinique du Parc") == get_errors(payer="person") == []
    person = factories.create_person(first_name="Noé", last_name="Zola", email="noe@exemple.invalid")
    assert get_errors(email="noe@exemple.invalid") == ["billed_to"]
    Affiliation.objects.create(person=person, organisation=create_employer()[0], main=True)
    assert get_errors(email="noe@exemple.invalid") == []


def test_speakers_are_registered_once_and_for_free(congress):
    session = CourseSession.objects.get()
    trainer = Trainer.objects.create(person=create_professional(9))
    CourseTrainer.objects.create(course=session.course, trainer=trainer)
    assert speakers.register_speakers(session=session)
    assert not speakers.register_speakers(session=session)
    assert {(row.state, row.agreed_price) for row in session.registrations.all()} == {("confirmed", 0)}


def test_arrival_lets_the_hours_move_and_once_undone_locks_nothing(congress):
    session = CourseSession.objects.get()
    slot = session.slots.first()
    registration, _ = register(session=session, person=create_professional(1))
    mark = {"registration": registration, "slot": slot, "method": "list"}
    with time_machine.travel(session.starts_at):
        attendance.record_attendance(present=True, **mark)
        attendance.check_can_change_slots(session, {slot.pk: slot.day})
        with pytest.raises(BusinessRuleError, match="Décochez"):
            attendance.check_can_change_slots(session, {slot.pk: None})
        attendance.record_attendance(present=False, **mark)
        attendance.check_can_change_slots(session, {slot.pk: None})
        attendance.clear_moved_slots({slot.pk: None})
        slot.delete()
