"""PDF documents for members: the call for dues, the payment receipt and the proof of an online signature."""

from association.membership.models import Due, DuesSettings, OnlineSignature, Payment, Receipt
from cms.core.french import euros, french_date
from cms.documents import pdf


def render_dues_call(due: Due) -> bytes:
    """Render the payment request for a due as a PDF.

    Load the due with `with_account()`, and select its college and its membership's organisation.
    """
    organisation = due.membership.organisation
    rate = due.college.rates.filter(year=due.year).first()
    return pdf.compile(
        "dues_call",
        {
            "title": f"Appel de cotisation {due.year}",
            "reference": f"Réf. {due.call_number}",
            "payer": organisation.billing_lines,
            "called_on": due.called_on,
            "due_on": due.due_on,
            "college": str(due.college),
            "decision": rate.decision if rate else "",
            "amount": euros(due.amount),
            "paid": euros(due.paid) if due.paid else "",
            "outstanding": euros(due.outstanding),
            "how_to_pay": DuesSettings.current().how_to_pay,
            "number": due.call_number,
            "year": due.year,
        },
    )


def render_receipt(receipt: Receipt) -> bytes:
    """Render a receipt as a PDF, with a notice if its payment was cancelled.

    Select `payment__due` and `payment__cancelled_by` with the receipt.
    """
    payment = receipt.payment
    cancellation = payment.cancelled_by if payment.is_cancelled else None
    return pdf.compile(
        "receipt",
        {
            "title": f"Reçu n° {receipt.full_number}",
            "reference": f"Réf. {payment.due.call_number}",
            "number": receipt.full_number,
            "payer": receipt.payer.splitlines(),
            "issued_on": receipt.issued_on,
            "amount": euros(payment.amount),
            "received_on": payment.received_on,
            "means": payment.get_means_display().lower(),
            "payment_reference": payment.reference,
            "year": payment.due.year,
            "cancelled": format_cancellation_notice(cancellation) if cancellation else "",
        },
    )


def render_signature_proof(online: OnlineSignature) -> bytes:
    """Render the proof of an online signature as a PDF.

    Select the user, and the signature's text and organisation, with the online signature.
    """
    signature = online.signature
    organisation = signature.membership.organisation
    return pdf.compile(
        "signature_proof",
        {
            "title": "Preuve de signature",
            "reference": f"Réf. {online.reference}",
            "text": str(signature.text),
            "organisation": [str(organisation), *organisation.address_lines],
            "signatory": f"{signature.signatory}, {signature.capacity}",
            "at": french_date(online.signed_at, "j F Y à H:i:s"),
            "statement": online.statement,
            "address": online.email,
            "account": str(online.user or ""),
            "scan": bool(signature.scan),
        },
    )


def format_cancellation_notice(cancellation: Payment) -> str:
    day = french_date(cancellation.recorded_at)
    return f"Paiement annulé le {day} : ce reçu n’est plus valable. Son numéro n’est pas réattribué."
