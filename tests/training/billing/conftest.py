"""Fixtures for a course priced at 180 € and a network configured to issue invoices."""

from decimal import Decimal

from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.billing.helpers import configure_invoicing
from tests.training.registration.conftest import immediate_notifications as immediate_notifications


@shared_fixture
def session(site):
    configure_invoicing()
    course = training_factories.create_published_course(
        price=Decimal(180), **training_factories.AGREEMENT_DETAILS
    )
    return training_factories.create_session(course)
