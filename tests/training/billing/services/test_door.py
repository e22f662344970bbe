"""What the check-in desk sees of each payment, and the money that it takes."""

from decimal import Decimal
from functools import partial

import pytest

from association.finance.models import Invoice
from association.finance.services.invoices import issue_credit_note, write_off
from cms.core.errors import BusinessRuleError
from cms.core.french import euros
from tests import factories
from tests.association.finance.factories import pay
from tests.effects import record_effects
from tests.training.factories import create_session
from tests.training.rows import EMPLOYER, FUND, HERSELF, create_seat, issue_for, list_queued, reload
from training.billing.backoffice.detail_sections import SalesPart, get_billing_statuses
from training.billing.services.door import collect_payment, get_payment_statuses
from training.registration.models import Registration


def get_statuses(session):
    names = dict(Registration.objects.values_list("pk", "person__last_name"))
    return {names[pk]: (row.label, row.owed) for pk, row in get_payment_statuses(session).items()}


def test_desk_sees_who_has_paid_who_owes_and_who_is_paid_for(event):
    def invoice(name, fee=HERSELF):
        return issue_for(create_seat(event, name, fee=fee))

    assert get_payment_statuses(event) == {}
    pay(invoice("Paid"))
    pay(invoice("Partly"), amount=40)
    write_off(invoice=invoice("Lost"), reason="Litige")
    issue_credit_note(invoice=invoice("Waived"), reason="Offert", send=False)
    invoice("Invoiced", EMPLOYER)
    create_seat(event, "Funded", fee=FUND)
    create_seat(event, "Owing", fee=HERSELF)
    create_seat(event, "Trainee", fee=HERSELF | {"is_flat": False})
    create_seat(event, "Free", fee={"price": 0})
    event.signed_documents.create(kind="attendance")
    other = create_session(event.course)
    other.signed_documents.create(kind="invoices")
    create_seat(other, "OnPaper", fee=HERSELF)

    assert get_statuses(event) == {
        "Paid": ("Payé", 0),
        "Partly": (f"Doit {euros(60)}", 60),
        "Lost": ("Rien à payer", 0),
        "Waived": ("Rien à payer", 0),
        "Invoiced": ("Facturé à l’employeur", 0),
        "Funded": ("À facturer au financeur", 0),
        "Owing": (f"Doit {euros(100)}", 100),
        "Trainee": ("À facturer après la formation", 0),
    }
    assert get_statuses(other) == {"OnPaper": ("Facturé hors du site", 0)}


def test_cash_is_collected_once_and_invoiced_to_the_holder_of_a_seat_without_a_payer(event):
    seat = create_seat(event, "Aubry", fee={})
    sent = create_seat(event, "Blanc", fee=EMPLOYER)
    collect = partial(collect_payment, means="cash", user=factories.UserFactory())
    with pytest.raises(BusinessRuleError, match="doit maintenant 100"):
        collect(registration=seat, amount=Decimal(80))

    with record_effects() as effects:
        payment = collect(registration=seat, amount=Decimal(100))

    invoice = Invoice.objects.with_balance().get()
    assert (payment.person, payment.means, payment.reference) == (seat.person, "cash", "")
    assert (invoice.total, invoice.outstanding, reload(seat).fee.payer) == (100, 0, "person")
    assert effects.actions[:2] == ["billing.correct_fee", "finance.issue"]
    assert list_queued("store_and_send_invoice") == [invoice.pk]
    for registration in (seat, sent, create_seat(event, "Free")):
        with pytest.raises(BusinessRuleError, match="plus rien à payer"):
            collect(registration=registration, amount=Decimal(100))


def test_cheque_settles_the_invoice_that_exists(event):
    seat = create_seat(event, "Aubry", fee=HERSELF)
    invoice = issue_for(seat)

    payment = collect_payment(
        registration=seat, amount=Decimal(100), means="cheque", user=factories.UserFactory()
    )

    assert (payment.means, payment.reference, payment.allocations.get().invoice) == ("cheque", "", invoice)


def test_desk_and_lists_agree_on_a_waived_training_and_on_seats_invoiced_elsewhere(lesson):
    waived = create_seat(lesson, "Waived", "attended", fee=EMPLOYER)
    issue_credit_note(invoice=issue_for(waived), reason="Offert", send=False)
    absent = create_seat(lesson, "Absent", "absent", fee=EMPLOYER)
    assert get_statuses(lesson) == {"Waived": ("Rien à payer", 0), "Absent": ("Rien à payer", 0)}
    assert get_billing_statuses(lesson) == {
        waived.pk: "Rien à payer, facture annulée par un avoir",
        absent.pk: "Rien à payer",
    }
    lesson.signed_documents.create(kind="invoices")
    on_paper = create_seat(lesson, "OnPaper", "attended", fee=EMPLOYER)
    assert get_billing_statuses(lesson)[on_paper.pk] == f"{euros(100)}, facturé hors du site"


def test_session_has_to_invoice_only_what_can_be_issued(lesson, admin_user):
    def get_amounts():
        amounts = SalesPart(reload(lesson), admin_user).amounts
        return amounts["invoiced"], amounts["to_invoice"], amounts["expected"]

    seat = create_seat(lesson, "Aubry", "attended", fee=HERSELF)
    create_seat(lesson, "Blanc", fee=HERSELF)
    assert get_amounts() == (0, 100, 100)
    issue_for(seat)
    Registration.objects.filter(pk=seat.pk).update(state="confirmed")
    assert get_amounts() == (100, 0, 100), "reopening attendance does not count a seat twice"
    lesson.signed_documents.create(kind="invoices")
    assert get_amounts() == (100, 0, 0)
