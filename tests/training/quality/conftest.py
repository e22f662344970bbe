"""Fixtures for a published course and a training manager."""

import pytest

from cms.backoffice.roles import Role
from tests.training.registration.conftest import course as course
from tests.training.registration.conftest import immediate_notifications as immediate_notifications


@pytest.fixture
def manager_client(staff_client):
    return staff_client(Role.TRAINING_MANAGER)
