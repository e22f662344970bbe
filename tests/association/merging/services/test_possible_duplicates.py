"""Decisions on possible duplicates, and what a merge and its undo do to them."""

import pytest

from association.merging.models import PossibleDuplicate
from association.merging.services.possible_duplicates import (
    dismiss,
    reconsider,
    restore_pairs,
    update_after_merge,
)
from association.organisations.models import Organisation
from cms.core.errors import BusinessRuleError
from tests.association.merging.services.helpers import get_pairs, store_merge, store_pair
from tests.effects import record_effects
from tests.factories import UserFactory


def test_pair_is_dismissed_by_somebody_then_put_back_undecided():
    user = UserFactory()
    store_pair(1, 3, score=99)
    pair = store_pair(1, 2)

    with record_effects() as effects:
        dismiss(duplicate=pair, user=user)
        pair.refresh_from_db()
        assert (pair.state, pair.decided_by, bool(pair.decided_at)) == ("dismissed", user, True)
        reconsider(duplicate=pair, user=user)

    pair.refresh_from_db()
    assert (pair.state, pair.decided_by, pair.decided_at) == ("waiting", None, None)
    assert (effects.actions, effects.emails) == ([], [])


def test_merged_or_deleted_pair_is_not_decided():
    for pair, refusal in (
        (store_pair(1, 2, "merged"), "fusionnées"),
        (PossibleDuplicate(pk=0), "n’existe plus"),
    ):
        with pytest.raises(BusinessRuleError, match=refusal):
            dismiss(duplicate=pair, user=None)


def test_survivor_inherits_the_dismissals_of_the_absorbed_record_until_the_undo():
    survivor, absorbed = 10, 20
    pairs = {
        (survivor, absorbed, "waiting"),
        (1, absorbed, "dismissed"),
        (2, absorbed, "dismissed"),
        (2, survivor, "waiting"),
        (absorbed, 30, "dismissed"),
        (survivor, 30, "waiting"),
        (absorbed, 31, "waiting"),
        (absorbed, 32, "merged"),
        (1, 31, "waiting"),
    }
    for pair in pairs:
        store_pair(*pair)
    store_pair(1, absorbed, model=Organisation)

    before = update_after_merge(store_merge(survivor, absorbed), None)

    assert get_pairs() == {
        (survivor, absorbed, "merged"),
        (1, survivor, "dismissed"),
        (2, survivor, "waiting"),
        (survivor, 30, "waiting"),
        (absorbed, 32, "merged"),
        (1, 31, "waiting"),
    }
    assert get_pairs(Organisation) == {(1, absorbed, "waiting")}

    store_pair(absorbed, 30)  # A scan has found it again.
    restore_pairs(before)

    assert get_pairs() == pairs - {(absorbed, 30, "dismissed")} | {(absorbed, 30, "waiting")}
