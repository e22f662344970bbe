"""The transitions of a registration."""

from training.registration.rules.lifecycle import RegistrationTransition, can_lead_to, is_transition_allowed


def test_transition_needs_one_of_its_sources_and_one_of_its_targets():
    approve = RegistrationTransition.APPROVE
    assert can_lead_to("pending", approve, "waiting")
    assert not can_lead_to("pending", approve, "offered")
    assert not can_lead_to("refused", approve, "waiting")


def test_only_a_pending_request_can_be_approved():
    assert [
        is_transition_allowed(state, RegistrationTransition.APPROVE) for state in ("pending", "waiting")
    ] == [True, False]
