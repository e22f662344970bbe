"""The template tags of the sign-up form, of a course's timetable and of the ways to pay."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal

from django import template
from django.utils import timezone

from association.finance.links import InvoiceLink
from association.finance.models import FinanceSettings, Invoice
from association.people.espace.pages import get_linked_person
from cms.core.modules import is_available
from training.billing.models import Fee
from training.billing.payer_proof import PayerProof
from training.billing.services.card import (
    CardOffer,
    get_card_offer,
    get_order_credit,
    get_own_credit,
    get_purchase_invoices,
)
from training.billing.services.fees import fees_to_invoice, get_order_fees
from training.catalogue.availability import count_available_seats
from training.catalogue.models import Course, CourseSession
from training.catalogue.offer import OfferedCourse
from training.catalogue.programme import ProgrammeDay, build_programme
from training.catalogue.timetable import format_sitting_days
from training.registration.forms import SignUpForm, build_sign_up_form
from training.registration.models import Option, Registration, SignUpRequest
from training.registration.rules.deadlines import compute_cancellation_deadline
from training.registration.services.cancelling import can_cancel_online
from training.registration.services.replacing import can_be_replaced_without_staff
from training.registration.services.terms import get_offered_options, get_sign_up_terms, get_workshops

register = template.Library()
register.simple_tag(get_offered_options)


@register.simple_tag
def get_programme(offered: OfferedCourse, options: list[Option]) -> list[ProgrammeDay]:
    """Return the timetable of a course, with the workshops among its options."""
    workshops = [option for option in options if option.is_workshop]
    return build_programme(offered.course.programme_items.all(), workshops, offered.programme_dates)


@register.simple_tag
def get_draft_programme(course: Course) -> list[ProgrammeDay]:
    """Return the timetable of a course that may not be online yet. Its days are numbered."""
    return build_programme(course.programme_items.all(), get_workshops(course))


@register.simple_tag
def get_paid_options(options: list[Option]) -> list[Option]:
    """Return the options that cost something on top of the ticket."""
    return [option for option in options if option.price]


@register.inclusion_tag("training/registration/includes/sign_up.html", takes_context=True)
def sign_up_form(context, session_id: int, form: SignUpForm | None = None) -> dict:
    """Render the form of an open session: the guest form, or a single button for a signed-in person.

    Args:
        form: A submitted form to show again with its errors.
    """
    request = context["request"]
    sessions = CourseSession.objects.select_related("course__sign_up_terms")
    session = sessions.prefetch_related("course__ticket_types").get(pk=session_id)
    person = get_linked_person(request.user)
    is_moderated = get_sign_up_terms(session.course).is_moderated
    available_seats = count_available_seats(session)
    registration = session.registrations.not_withdrawn().filter(person=person).first() if person else None
    return {
        "session": session,
        "form": form or build_sign_up_form(session, person),
        "person": person,
        "is_correction": form is not None and "corriger" in request.GET,
        "registration": registration,
        "is_sent": request.GET.get("envoye") == str(session_id),
        "available_seats": available_seats,
        "is_full": available_seats == 0 and not is_moderated,
        "is_moderated": is_moderated,
        "path": request.path,
    }


@register.simple_tag
def free_cancellation_deadline(session: CourseSession) -> datetime | None:
    """Return the time until which a paid seat can be cancelled for free. It may have passed already."""
    terms = get_sign_up_terms(session.course).deadline_settings
    return compute_cancellation_deadline(session.starts_at, terms) if session.starts_at else None


@register.filter
def order_line_actions(line: Registration) -> str:
    """Name what the author of an order can do to a line, as in « Modifier, remplacer ou annuler »."""
    verbs = ["Modifier"]
    if can_be_replaced_without_staff(line):
        verbs.append("remplacer")
    if can_cancel_online(line):
        verbs.append("annuler")
    return " ou ".join(filter(None, [", ".join(verbs[:-1]), verbs[-1]]))


@register.filter
def several_days(session: CourseSession) -> str:
    """Return the days of a session, as in « 11 et 12 février 2027 », or "" if it has only one."""
    sittings = session.sittings
    days = {sitting.day for sitting in sittings}
    return format_sitting_days(sittings) if len(days) > 1 else ""


@register.filter
def has_passed(moment: datetime | None) -> bool:
    return moment is not None and moment <= timezone.now()


@register.simple_tag
def is_proof_ready(order: SignUpRequest) -> bool:
    return PayerProof.for_order(order).is_ready


@dataclass(frozen=True)
class PaymentInstructions:
    """What a page or an e-mail needs to explain how a purchase is paid."""

    #: It is None for an order that has no seat left to pay, but a credit.
    card: CardOffer | None = None
    invoices: Sequence[InvoiceLink] = ()
    #: The invoice that a credit note cancelled, if that has left nothing to invoice.
    credited: InvoiceLink | None = None
    #: The euros that an order paid and that no invoice uses.
    order_credit: Decimal = Decimal(0)
    is_flat: bool = False
    is_taken_over: bool = False

    @property
    def settings(self) -> FinanceSettings:
        return FinanceSettings.current()

    @property
    def first_card_amount(self) -> Decimal:
        """The euros that a card can pay now, or 0 once an invoice is in force."""
        return self.card.amount_due if self.card and not self.invoices else Decimal(0)

    @property
    def has_history(self) -> bool:
        """Whether there is an invoice or a credit to show, even if no seat is owed any more."""
        return self.was_invoiced or bool(self.order_credit)

    @property
    def was_invoiced(self) -> bool:
        return bool(self.invoices or self.credited)

    @property
    def awaits_invoice(self) -> bool:
        """Whether no invoice is in force, and no card has paid the seats or is expected to."""
        if self.order_credit or self.card is None:
            return False
        return not self.invoices and not self.card.deadline


@register.simple_tag
def how_to_pay(
    registration: Registration | None = None, order: SignUpRequest | None = None
) -> PaymentInstructions | None:
    """Return how to pay an order, or a registration whose holder pays it. Otherwise return None."""
    if not is_available(Fee):
        return None
    if order:
        fees = get_order_fees(order)
    else:
        fees = Fee.objects.filter(registration=registration, payer=Fee.Payer.PERSON)
    fee = fees.select_related("registration__session__course").order_by("pk").first()
    order_credit = get_order_credit(order) if order else Decimal(0)
    if fee is None:
        return PaymentInstructions(order_credit=order_credit) if order_credit else None
    # A transferred seat keeps the invoice of the person who first had it.
    person = None if order else fee.registration.person_id
    past = Invoice.objects.filter(lines__seat__registration__fee__in=fees, person=person).order_by("pk")
    invoices = get_purchase_invoices(fee).filter(pk__in=past)
    credited = None if invoices else past.last()
    credited_link = None
    if credited and not fees_to_invoice().filter(pk__in=fees):
        credited_link = InvoiceLink(credited)
    return PaymentInstructions(
        card=get_card_offer(fee),
        invoices=[InvoiceLink(invoice) for invoice in invoices],
        credited=credited_link,
        order_credit=order_credit,
        is_flat=fee.is_flat,
        is_taken_over=not order and fee.registration.replaces_id is not None,
    )


@register.simple_tag
def own_credit(registration: Registration) -> Decimal:
    """Return the euros that the network owes back to a participant for their seat."""
    return get_own_credit(registration) if is_available(Fee) else Decimal(0)
