"""Fixtures for a course priced at 180 € and a network configured to issue invoices."""

from decimal import Decimal

from tests.shared_fixtures import shared_fixture
from tests.training import making
from tests.training.billing.selling import configure_invoicing
from tests.training.registration.conftest import immediate_notifications as immediate_notifications


@shared_fixture
def session(site):
    configure_invoicing()
    course = making.published_course(price=Decimal(180), **making.AGREEMENT_DETAILS)
    return making.session(course)
