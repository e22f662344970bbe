"""Tests that the changes proposed by the demo's representatives are pending and harmless."""

from association.membership.confirmations.services.proposals import get_proposed_changes
from association.membership.models import ChangeProposal
from association.membership.representatives.models import Representative
from demo.association.organisations.organisations import SOURCE
from tests.demo.base import DemoTestCase


class TestProposals(DemoTestCase):
    def test_representative_has_pending_and_answered_proposals(self):
        proposals = ChangeProposal.objects.filter(proposed_by__email="representant@demo.invalid")
        assert sorted(proposals.values_list("state", flat=True)) == ["declined", "waiting"]

    def test_proposals_for_real_establishments_only_add_invented_contacts(self):
        for proposal in ChangeProposal.objects.exclude(organisation__source=SOURCE):
            assert set(proposal.values) == {"contacts"}
            old, new = proposal.values["contacts"]
            assert all(not contact["public"] for contact in new[len(old) :])

    def test_one_proposed_change_conflicts_with_a_later_edit(self):
        changes = [
            change
            for proposal in ChangeProposal.objects.waiting()
            for change in get_proposed_changes(proposal)
        ]
        assert [change.field for change in changes if change.is_conflict] == ["phone"]

    def test_a_deputy_works_elsewhere(self):
        departed = Representative.objects.active().with_contact().filter(is_affiliated=False)
        assert departed.get().person.user.email == "medecin@demo.invalid"
