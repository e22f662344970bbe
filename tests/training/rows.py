"""Stores seats, orders and their documents without the checks and the e-mails of signing up."""

from collections import defaultdict
from decimal import Decimal

import pytest
from django.db.models import Q
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from association.finance.card.models import Checkout
from association.finance.models import Payment
from association.finance.services.payments import record_payment, record_prepayment
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.training.billing.helpers import SIRET
from tests.training.registration.helpers import FEE, OFFICE, create_registration
from training.billing.content import get_session_details
from training.billing.models import Fee
from training.billing.services import card
from training.billing.services.corrections import get_live_lines
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import TicketType
from training.registration.models import Option, Question, Registration, SignUpRequest, SignUpTerms

OTHER_SIRET = "35600000000048"
HERSELF = {"payer": "person", "billed_to": "3 rue Privée\n81000 Albi"}
EMPLOYER = FEE | {"billing_email": OFFICE}
FUND = EMPLOYER | {"payer": "fund", "fund": "ANFH\n31670 Labège"}


def create_nurse(name, **fields):
    """Create Anne `name`, whose address is such as aubry@chu.invalid."""
    defaults = {"first_name": "Anne", "last_name": name, "email": f"{name.lower()}@chu.invalid"}
    return factories.create_person(**defaults | fields)


def create_hospital(siret=SIRET, **fields):
    return factories.OrganisationFactory(street="2 rue des Soins", siret=siret, **fields)


def create_order(session, email=OFFICE, **fields):
    defaults = {"ordered_by": "Claude Petit", "confirmed_at": timezone.now()}
    return SignUpRequest.objects.create(session=session, email=email, **defaults | fields)


def create_seat(session, name, state="confirmed", *, fee=None, options=(), **fields):
    """Store the registration of a person, or of a new one with this last name.

    Args:
        fee: The fields of its fee, which costs 100 € by default. Without them, the seat is free.
    """
    person = create_nurse(name) if isinstance(name, str) else name
    seat = create_registration(session, state, person=person, **fields)
    seat.options.add(*options)
    if fee is not None:
        terms = {"price": Decimal(100), "is_flat": not session.course.is_training, "notice_days": 3}
        Fee.objects.create(registration=seat, **terms | fee)
    return seat


def create_line(order, name, state="confirmed", *, fee=EMPLOYER, **fields):
    return create_seat(order.session, name, state, fee=fee, order=order, **fields)


def create_claim(order, own, ordered_state="confirmed", **fields):
    """Store the line of an order that names somebody who has the registration `own`."""
    return create_line(
        order, own.person, "cancelled", cancellation_reason="duplicate", ordered_state=ordered_state, **fields
    )


def create_ticket(session, label, price=100, **fields):
    rank = session.course.ticket_types.count()
    return TicketType.objects.create(
        course=session.course, label=label, price=Decimal(price), sort_order=rank, **fields
    )


def create_option(session, label, price=0, **fields):
    terms, _ = SignUpTerms.objects.get_or_create(course=session.course)
    question, _ = Question.objects.get_or_create(terms=terms, label="Choix", kind="many")
    rank = question.options.count()
    return Option.objects.create(
        question=question, label=label, price=Decimal(price), sort_order=rank, **fields
    )


def reload(row):
    return type(row).objects.get(pk=row.pk)


def update(row, **values):
    """Write some columns of a row, and return it as it is now stored."""
    type(row).objects.filter(pk=row.pk).update(**values)
    return reload(row)


def update_fee(seat, **values):
    Fee.objects.filter(registration=seat).update(**values)
    return reload(seat)


def mark(seat, slot, present=True, method="paper", **fields):
    return seat.marks.create(slot=slot, present=present, method=method, **fields)


def issue_for(*seats, kind="invoice", **options):
    """Issue a document, by default an invoice that is not sent, to the one payer of some seats."""
    only = Q(registration__in=seats)
    session = reload(seats[0].session)
    [payer] = get_session_payers(session, only)
    return issue(session=session, payer=payer.key, kind=kind, only=[only], **{"send": False} | options)


def open_checkout(seat, amount=100, **fields):
    return Checkout.objects.create(
        intent_id=1, target_model="billing.fee", target_id=seat.fee.pk, amount=amount, **fields
    )


def pay_by_card(seat, amount=None):
    """Record, as the ledger does once HelloAsso confirms it, a payment: by default, all that is owed."""
    fee = reload(seat).fee
    checkout = open_checkout(seat, amount or card.get_card_offer(fee).amount_due)
    invoice = card.invoice_paid_purchase(fee.pk)
    values = {"amount": checkout.amount, "received_on": today(), "means": "helloasso", "reference": "n° 1"}
    if invoice.pk:
        payment = record_payment(invoices=[invoice], **values)
    else:
        payment = record_prepayment(customer=invoice, **values)
    return update(payment, checkout=checkout)


def join_order(own, claim, fee=EMPLOYER):
    """Store what accepting a claim changes, before any document is issued again."""
    update(claim, ordered_state="")
    update(own, order=claim.order)
    return update_fee(own, **fee)


def list_credits():
    """Return the customer and the credit of each payment that no invoice needs."""
    payments = Payment.objects.unallocated().order_by("pk")
    return [(payment.customer_name, payment.credit) for payment in payments]


def list_queued(task_name):
    """Return the first argument of each call of a task that waits for the worker, sorted."""
    tasks = DBTaskResult.objects.filter(task_path__endswith=task_name)
    return sorted(task.args_kwargs["args"][0] for task in tasks)


def list_states(*seats):
    states = dict(Registration.objects.values_list("pk", "state"))
    return [states[seat.pk] for seat in seats]


def refused(words):
    """Expect a refusal whose message has these words."""
    return pytest.raises(BusinessRuleError, match=words)


def sent(template, *names):
    """Return what `Effects.emails` lists once these nurses got an e-mail about their registration."""
    return [(f"registration.{template}", f"{name.lower()}@chu.invalid") for name in names]


def list_live_invoices():
    """Return the names on each invoice that still charges seats."""
    names = defaultdict(list)
    for line in get_live_lines().order_by("pk"):
        names[line.invoice_id].append(line.label.removeprefix("Anne "))
    return sorted(map(sorted, names.values()))


def announce_to_orders(session):
    """Record that the authors of the orders of a session know it as it is."""
    session.sign_up_requests.update(announced_session=get_session_details(session))
