"""Sessions at 100 € for a network that can invoice, and e-mails that need no worker."""

from decimal import Decimal

import pytest

from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture
from tests.training.billing.helpers import configure_invoicing
from tests.training.factories import AGREEMENT_DETAILS, create_session
from tests.training.registration.helpers import run_notifications_inline
from tests.training.rows import update
from training.registration import certificate_files


@shared_fixture
def lesson(course):
    """A day of training in a month, with two half-days."""
    configure_invoicing()
    return create_session(update(course, price=Decimal(100), **AGREEMENT_DETAILS))


@shared_fixture
def event(course):
    """A day in a month, with two half-days, whose seats have a flat price."""
    configure_invoicing()
    return create_session(update(course, price=Decimal(100), kind="event"))


@pytest.fixture(autouse=True)
def _tasks_run_at_once(monkeypatch):
    run_notifications_inline(monkeypatch)


@pytest.fixture
def takes_cards(settings):
    """Switch payment by card on. These tests never call HelloAsso."""
    settings.HELLOASSO_SLUG = "onco-exemple"
    settings.HELLOASSO_CLIENT_ID = "reseau"
    settings.HELLOASSO_CLIENT_SECRET = "secret de test"


@shared_fixture
def staff():
    return UserFactory()


@pytest.fixture(autouse=True)
def _certificates_are_not_drawn(monkeypatch):
    compile_pdf = certificate_files.pdf.compile

    def compile_unless_certificate(template, *args, **options):
        if template.endswith("certificate.typ"):
            return b"%PDF"
        return compile_pdf(template, *args, **options)

    monkeypatch.setattr(certificate_files.pdf, "compile", compile_unless_certificate)
