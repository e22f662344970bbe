"""An erasure reaches the records merged into a person, and undoing a merge does not restore their data."""

import pytest

from association.merging.models import Merge
from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from association.people.models import Person
from association.privacy.services.erasure import erase_person
from tests import factories
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

NOTE = "Voir Xaviera Canari, absente jusqu’en mars"


@shared_fixture
def xaviera():
    return factories.create_person(first_name="Xaviera", last_name="Canari")


def test_only_organisation_merges_naming_person_lose_details(xaviera):
    for notes in (NOTE, "Rien à dire"):
        survivor = factories.OrganisationFactory()
        absorbed = factories.OrganisationFactory(notes=notes)
        merge(model="organisations.Organisation", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    erase_person(person=xaviera)
    merges = Merge.objects.order_by("pk")
    assert [merge_record.has_details for merge_record in merges] == [False, True]
    assert "Canari" not in str([merge_record.journal for merge_record in merges])


def test_undoing_merge_of_others_does_not_restore_erased_name(xaviera):
    survivor = factories.create_person(notes="Cadre")
    absorbed = factories.create_person(notes=NOTE)
    merge(model="people.Person", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    erase_person(person=xaviera)
    assert "Canari" not in str(Merge.objects.get().journal)
    undo(merge=Merge.objects.get(), user=None)
    assert Person.objects.get(pk=absorbed.pk).notes == "Voir [effacé], absente jusqu’en mars"
