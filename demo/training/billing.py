"""Training billing: fees, quotes, agreements, invoices and a credit note.

No real establishment owes anything: late payers are fictitious individuals.
"""

from datetime import timedelta

from django.utils import timezone

from association.finance.services.invoices import issue_credit_note
from association.finance.services.payments import record_payment
from demo.size import by_size
from training.billing.models import Fee
from training.billing.rules import BillingDocumentKind
from training.billing.services.issuing import accept_document, issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import CourseSession
from training.registration.services.terms import get_sign_up_terms

HOME = "3 rue de l’Exemple\n31000 Toulouse"
FUND = "Fonds de formation\n2 rue de l’Exemple\n31000 Toulouse"
#: The payer of each registration, in rotation.
PAYERS = ("employer", "employer", "person", "employer", "fund", "person")


def bill_sessions():
    ours = CourseSession.objects.not_cancelled().filter(
        course__provider__is_network=True, course__price__gt=0
    )
    for session in ours.filter(registrations__isnull=False).distinct().order_by("starts_at"):
        _create_fees(session)
        if session.ends_at < timezone.now():
            _bill_past_session(session)
        else:
            _bill_upcoming_session(session)


def _create_fees(session):
    fees = []
    for rank, registration in enumerate(session.registrations.order_by("pk")):
        payer = PAYERS[rank % len(PAYERS)] if registration.organisation_id else "person"
        payer_fields = {
            "person": {"billed_to": HOME},
            "fund": {"fund": FUND, "order_number": f"DEMO-{rank:03}"},
        }
        fees.append(
            Fee(
                registration=registration,
                price=session.course.price,
                notice_days=get_sign_up_terms(session.course).cancellation_notice_days,
                payer=payer,
                **payer_fields.get(payer, {}),
            )
        )
    Fee.objects.bulk_create(fees)


def _bill_past_session(session):
    """Create signed agreements and invoices. One invoice stays unpaid, and one gets a credit note."""
    before = timezone.localdate(session.starts_at) - timedelta(days=20)
    for payer in get_session_payers(session):
        if payer.can_be_issued(BillingDocumentKind.AGREEMENT):
            document = issue(
                session=session, payer=payer.key, kind=BillingDocumentKind.AGREEMENT, on=before, send=False
            )
            accept_document(document=document, by=str(payer), on=before + timedelta(days=4))
    day = timezone.localdate(session.ends_at) + timedelta(days=5)
    individual_invoices = []
    for payer in get_session_payers(session):
        if payer.can_be_issued(BillingDocumentKind.INVOICE):
            document = issue(
                session=session, payer=payer.key, kind=BillingDocumentKind.INVOICE, on=day, send=False
            )
            if payer.person:
                individual_invoices.append(document)
            else:
                _pay_invoice(document, day)
    late, wrong, *others = individual_invoices
    issue_credit_note(invoice=wrong, reason="Pris en charge par l’employeur")
    for document in others:
        _pay_invoice(document, day)


def _pay_invoice(invoice, day):
    record_payment(
        invoices=[invoice],
        amount=invoice.total,
        received_on=day + timedelta(days=12),
        reference=invoice.number,
        on=day + timedelta(days=12),
    )


def _bill_upcoming_session(session):
    """Issue a few quotes and agreements, and mark some of the agreements as signed."""
    day = timezone.localdate() - timedelta(days=9)
    payers = [
        candidate
        for candidate in get_session_payers(session)
        if candidate.can_be_issued(BillingDocumentKind.AGREEMENT)
    ]
    for payer in payers[: by_size(small=1, full=3)]:
        issue(session=session, payer=payer.key, kind=BillingDocumentKind.QUOTE, on=day, send=False)
    for rank, payer in enumerate(payers[: by_size(small=2, full=5)]):
        agreement = issue(
            session=session, payer=payer.key, kind=BillingDocumentKind.AGREEMENT, on=day, send=False
        )
        if rank % 2:
            accept_document(document=agreement, by="Service formation", on=day + timedelta(days=4))
