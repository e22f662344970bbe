"""Tests of the resolution of deliveries that may or may not have arrived."""

import pytest

from cms.core.errors import BusinessRuleError
from newsletter.sending.models import Campaign
from newsletter.sending.services.uncertain_messages import resolve_uncertain_deliveries
from tests.effects import record_effects
from tests.newsletter.sending.factories import create_deliveries, get_states


@pytest.mark.parametrize(
    ("resend", "state", "outcome"), [(True, "queued", "sending"), (False, "accepted", "sent")]
)
def test_uncertain_deliveries_alone_are_resent_or_accepted_once(campaign, resend, state, outcome):
    Campaign.objects.update(state="settling")
    create_deliveries(campaign, 1, "uncertain")
    create_deliveries(campaign, 1, "rejected")
    with record_effects() as effects:
        assert resolve_uncertain_deliveries(campaign=campaign, resend=resend) == 1
    assert (get_states(campaign), Campaign.objects.get().state) == ([state, "rejected"], outcome)
    assert (effects.actions, effects.emails) == (["sending.resolve"], [])
    with pytest.raises(BusinessRuleError, match="à vérifier"):
        resolve_uncertain_deliveries(campaign=campaign, resend=resend)
