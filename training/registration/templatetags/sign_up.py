"""The template tags that put the sign-up form and the workshops on the course page."""

from datetime import datetime

from django import template
from django.db.models import Q

from association.finance.links import InvoiceLink
from association.finance.models import FinanceSettings, Invoice
from association.people.espace.pages import get_linked_person
from cms.core.modules import is_available
from training.billing.models import Fee
from training.billing.services.card import get_card_offer, get_purchase_invoices
from training.billing.services.fees import fees_to_invoice
from training.catalogue.models import CourseSession
from training.registration.forms import SignUpForm, build_sign_up_form
from training.registration.models import Registration, SignUpRequest
from training.registration.rules.deadlines import compute_cancellation_deadline
from training.registration.services.seats import count_available_seats
from training.registration.services.terms import get_sign_up_terms, get_workshops

register = template.Library()
register.simple_tag(get_workshops)


@register.inclusion_tag("training/registration/includes/sign_up.html", takes_context=True)
def sign_up_form(context, session_id: int, form: SignUpForm | None = None) -> dict:
    """Render the form of an open session: the guest form, or a single button for a signed-in person.

    Args:
        form: A submitted form to show again with its errors.
    """
    request = context["request"]
    session = CourseSession.objects.select_related("course__sign_up_terms").get(pk=session_id)
    person = get_linked_person(request.user)
    is_moderated = get_sign_up_terms(session.course).is_moderated
    available_seats = count_available_seats(session)
    return {
        "session": session,
        "form": form or build_sign_up_form(session, person),
        "person": person,
        "is_correction": form is not None and "corriger" in request.GET,
        "registration": person and session.registrations.not_withdrawn().filter(person=person).first(),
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
    return session.starts_at and compute_cancellation_deadline(session.starts_at, terms)


@register.simple_tag
def how_to_pay(registration: Registration | None = None, order: SignUpRequest | None = None) -> dict | None:
    """Return what tells how to pay an order, or a registration whose holder pays it. Otherwise return None.

    It is `get_card_offer()`, with the finance `settings` and the `invoices` as personal links. If a credit
    note has left nothing to invoice, `credited` is the link of the invoice that it cancelled.
    """
    personal = Q(payer=Fee.Payer.PERSON)
    fees = Fee.objects.filter(
        Q(registration__order=order) & ~personal if order else Q(registration=registration) & personal
    ).order_by("pk")
    if not (is_available(Fee) and (fee := fees.select_related("registration__session__course").first())):
        return None
    # A transferred seat keeps the invoice of the person who first had it.
    person = None if order else fee.registration.person_id
    invoices = get_purchase_invoices(fee).filter(person=person)
    past = Invoice.objects.filter(lines__seat__registration__fee__in=fees, person=person).order_by("pk")
    credited = None if invoices else past.last()
    return get_card_offer(fee) | {
        "invoices": [InvoiceLink(invoice) for invoice in invoices],
        "credited": credited and not fees_to_invoice().filter(pk__in=fees) and InvoiceLink(credited),
        "is_flat": fee.is_flat,
        "is_taken_over": not order and fee.registration.replaces_id,
        "settings": FinanceSettings.current,
    }
