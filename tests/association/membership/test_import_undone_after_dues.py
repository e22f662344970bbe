"""Tests that only dues called after a membership import block undoing it."""

from contextlib import nullcontext
from functools import partial

import pytest

from association.membership.models import Due, Membership
from cms.imports.undo import ImportUndoBlockedError, undo
from tests.association.membership.test_import_memberships import (
    ADMITTED,
    build_membership_row,
    import_memberships,
)
from tests.association.membership.test_import_memberships import network as network
from tests.factories import CollegeFactory


@pytest.mark.parametrize("called_since", [False, True])
def test_only_dues_called_after_import_block_undo(network, called_since):
    import_memberships(build_membership_row(network, **ADMITTED))
    call = partial(
        Due.objects.create,
        membership=Membership.objects.get(),
        college=CollegeFactory(),
        amount=100,
    )
    call(year=2024)
    batch = import_memberships(
        build_membership_row(network, **{"Collège": "Usagers", "Collège depuis le": "01/01/2025"})
    )
    if called_since:
        call(year=2025)
    with pytest.raises(ImportUndoBlockedError, match="changé depuis") if called_since else nullcontext():
        undo(batch=batch, user=None)
