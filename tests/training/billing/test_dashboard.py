"""Tests of the dashboard panels about invoices."""

from cms.backoffice.roles import Role
from tests.training.billing.helpers import create_employer, mark_attended, register_employees
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers


def test_dashboard_shows_sessions_to_invoice_until_they_are(staff_client, session):
    manager = staff_client(Role.TRAINING_MANAGER)
    organisation, _ = create_employer()
    mark_attended(*register_employees(organisation, session))
    assert "Formations à facturer" in manager.get("/admin/").text

    issue(session=session, payer=get_session_payers(session)[0].key, kind="invoice")
    assert "Formations à facturer" not in manager.get("/admin/").text
