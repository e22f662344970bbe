"""The transitions of a registration."""

from training.registration.rules.lifecycle import RegistrationTransition, can_lead_to


def test_transition_needs_one_of_its_sources_and_one_of_its_targets():
    approve = RegistrationTransition.APPROVE
    assert can_lead_to("pending", approve, "waiting")
    assert not can_lead_to("pending", approve, "offered")
    assert not can_lead_to("refused", approve, "waiting")
