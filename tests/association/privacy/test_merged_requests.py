"""An erasure request stays attached to the right record when records are merged."""

import pytest

from association.merging.services.merging import merge
from association.merging.services.undoing import UndoBlockedError, undo
from association.privacy.services.requests import receive_request
from tests import factories


@pytest.mark.django_db
def test_pending_postal_request_blocks_undoing_merge():
    survivor = factories.create_person()
    absorbed = factories.create_person()
    merge_record = merge(model="people.Person", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    receive_request(person=survivor, received_on=factories.today(), by=factories.UserFactory())
    with pytest.raises(UndoBlockedError, match="demande d’effacement est en attente"):
        undo(merge=merge_record, user=None)
