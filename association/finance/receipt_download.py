"""The download of a receipt, which the invoice's page, Mon espace and the back office all offer."""

from django.http import Http404, HttpResponse

from association.finance.models import Payment
from association.finance.services.files import issue_receipt
from cms.backoffice.private_files import generated_file_response


def get_receipt_response(payment: Payment) -> HttpResponse:
    """Issue a receipt and return its download. It answers a POST, because the receipt is stored."""
    if not payment.has_receipt:
        raise Http404
    return generated_file_response(issue_receipt(payment=payment), f"recu-{payment.number}.pdf")
