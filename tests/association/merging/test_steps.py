"""The columns that only a service may write."""

import pytest
from django.core.exceptions import ImproperlyConfigured

from association.governance.models import Mandate, Proxy
from association.membership.models import Due
from association.merging.steps import ChangeStep, MoveStep
from training.registration.models import Registration


@pytest.mark.parametrize(
    ("model", "column"),
    [(Registration, "state"), (Due, "reduction"), (Mandate, "end_on"), (Proxy, "ended_at")],
)
def test_step_writes_no_state_end_or_amount(model, column):
    with pytest.raises(ImproperlyConfigured, match="ServiceStep"):
        ChangeStep(model(), {column: None})
    with pytest.raises(ImproperlyConfigured, match="ServiceStep"):
        MoveStep([model()], {column: None})
