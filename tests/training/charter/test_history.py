"""The history of a funding charter."""

from django.urls import reverse

from cms.backoffice.roles import Role
from tests.training import factories as training_factories
from training.charter.services import approval


def test_rejection_is_logged_with_its_step_and_reason(db, staff_client):
    charter = training_factories.complete_charter(training_factories.create_course())
    approval.send_back(charter=charter, note="Budget incomplet")
    history = staff_client(Role.TRAINING_MANAGER).get(reverse("fundingcharter:history", args=[charter.pk]))
    assert "→ En préparation" in history.text
    assert "Budget incomplet" in history.text
