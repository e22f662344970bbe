"""Which merges belong to a person, and what their erasure leaves of the others."""

import pytest
from django.utils import timezone

from association.merging.models import Merge
from association.merging.personal_data import erase_from_merges, get_former_account_ids, get_merged_person_ids
from association.organisations.models import Organisation
from cms.privacy.subjects import Subject
from tests.association.merging.services.helpers import store_merge

pytestmark = pytest.mark.django_db


def dropped_person(**before):
    return {"action": "drop", "model": "people.person", "pk": 0, "before": before}


def test_person_owns_the_records_and_accounts_of_their_merges_that_stand():
    store_merge(1, 2)
    store_merge(2, 3, dropped_person(user_id=30))
    store_merge(1, 4, undone_at=timezone.now())
    store_merge(1, 5, dropped_person(user_id=50), model=Organisation)
    store_merge(6, 7, dropped_person(user_id=70))

    assert get_merged_person_ids(1) == {1, 2, 3}
    assert (get_former_account_ids(1), get_former_account_ids(None)) == ([30], [])


def test_erasure_clears_own_journals_redacts_those_of_people_and_empties_those_of_organisations():
    entry = dropped_person(notes="Voir Zoé Canari")
    store_merge(1, 2, entry)
    store_merge(3, 4, entry)
    store_merge(5, 6, entry, entry | {"into": 7}, model=Organisation)
    store_merge(8, 9, model=Organisation)

    erase_from_merges(Merge.objects.all(), Subject(person_id=1, names=(("Zoé", "Canari"),)))

    assert [merge.journal for merge in Merge.objects.order_by("pk")] == [
        None,
        {"entries": [dropped_person(notes="Voir [effacé]")]},
        {"entries": [dropped_person() | {"into": 7}], "erased": True},
        None,
    ]
