"""The openings of the call for dues and of its reminder."""

from datetime import timedelta
from decimal import Decimal
from functools import partial

from django.conf import settings

from association.finance.card import helloasso
from association.finance.models import FinanceSettings, Invoice
from association.finance.rules import Source
from cms.core.dated import today
from cms.core.french import euros
from cms.mail.openings import SAMPLE_NAME, SAMPLE_ORGANISATION, EmailOpening, register


def get_sample_context(*, days_left: int) -> dict[str, object]:
    """Return the context of an invented, unpaid call for dues."""
    year = today().year
    amount = Decimal(500)
    invoice = Invoice(
        source=Source.DUES,
        number="EXEMPLE-0001",
        subject=f"Cotisation {year}",
        customer_name=SAMPLE_ORGANISATION,
        due_on=today() + timedelta(days=days_left),
    )
    invoice.outstanding_sum = amount
    invoice.deadline = invoice.due_on
    return {
        "invoice": invoice,
        "name": SAMPLE_NAME,
        "url": settings.SITE_URL,
        "takes_cards": helloasso.is_configured(),
        "total": euros(amount),
        "outstanding": euros(amount),
        "how_to_pay": FinanceSettings.current().payment_instructions,
    }


register(
    EmailOpening(
        "dues_call_opening",
        permission="membership.manage_due",
        templates=("association/finance/emails/invoice.html",),
        get_sample_context=partial(get_sample_context, days_left=60),
    )
)
register(
    EmailOpening(
        "dues_reminder_opening",
        permission="membership.manage_due",
        templates=("association/finance/emails/reminder.html",),
        get_sample_context=partial(get_sample_context, days_left=-30),
    )
)
