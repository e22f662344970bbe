"""Tests of the deletion of a membership that was entered by mistake."""

import pytest

from association.membership.models import Membership
from association.membership.services.deletion import delete_unused_membership
from cms.core.errors import BusinessRuleError
from tests.association.finance.rows import ago
from tests.association.membership.rows import create_due, create_membership, create_term, reload
from tests.effects import record_effects

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("ended_on", "term_end"), [(None, ago(0)), (ago(9), None)])
def test_unused_membership_is_deleted_and_only_a_running_one_ends_the_terms(ended_on, term_end):
    mistake = create_membership("candidate")
    Membership.objects.update(ended_on=ended_on)
    term = create_term(mistake.organisation, "anne@ch.invalid")
    with record_effects() as effects:
        delete_unused_membership(membership=reload(mistake), user=None)
    assert (Membership.objects.count(), reload(term).end_on) == (0, term_end)
    assert (effects.actions[-1], effects.emails) == ("wagtail.delete", [])


def test_membership_that_has_dues_stays():
    with pytest.raises(BusinessRuleError, match="cotisation"):
        delete_unused_membership(membership=create_due(create_membership()).membership, user=None)
