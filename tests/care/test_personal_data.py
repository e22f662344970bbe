"""What an erasure takes out of the directories, and what it leaves."""

import pytest

from care import personal_data
from care.models import CareService, Change, Entry, Trial
from cms.privacy.subjects import Subject
from tests.care.care_services.test_service_contacts import CLAIRE, create_practice
from tests.care.factories import create_entry
from tests.care.helpers import read_fields

pytestmark = pytest.mark.django_db
SUBJECT = Subject(emails=(CLAIRE,), names=(("Claire", "Fabre"),))


def test_entries_lose_the_name_and_the_address_and_the_practice_is_withdrawn():
    practice = create_practice()
    named = create_entry(title="RCP de Claire Fabre", email="rcp@ch.invalid")
    addressed = create_entry(organisation=named.organisation, email=CLAIRE)
    unselected = create_entry(organisation=named.organisation, email=CLAIRE)
    personal_data.erase_from_entries(Entry.objects.exclude(pk=unselected.pk), SUBJECT)
    assert read_fields(practice, "withdrawn_on")
    assert [read_fields(row, "email") for row in (named, addressed, unselected)] == [
        "rcp@ch.invalid",
        "",
        CLAIRE,
    ]
    assert "Fabre" not in read_fields(named, "title")
    assert [read_fields(row, "slug") == row.slug for row in (named, addressed)] == [False, True]


def test_services_lose_their_contact_and_only_the_practice_is_withdrawn():
    practice = create_practice()
    managed = create_entry(CareService, contact_email=CLAIRE)
    citing = create_practice("autre@ville.invalid", summary="Avec Claire Fabre")
    unselected = create_practice()
    personal_data.erase_from_services(CareService.objects.exclude(pk=unselected.pk), SUBJECT)
    assert list(CareService.objects.exclude(withdrawn_on=None)) == [practice]
    assert [read_fields(row, "contact_email") for row in (managed, citing)] == ["", "autre@ville.invalid"]
    assert "Fabre" not in read_fields(citing, "summary")


def test_pending_change_that_names_the_person_is_deleted_unless_it_is_an_opening():
    changes = create_entry().changes
    naming = {"after": "Claire Fabre", "value": "Claire Fabre"}
    changes.create(field="place", state="proposed", **naming)
    changes.create(field="place", state="accepted", **naming)
    changes.create(field="", state="proposed", **naming)
    changes.create(field="cost", state="proposed", before="Claire Fabre", value="Gratuit")
    personal_data.erase_from_changes(Change.objects.all(), SUBJECT)
    assert list(changes.values_list("field", "value")) == [("place", None), ("", None), ("cost", "Gratuit")]
    assert "Fabre" not in str(list(changes.values()))


def test_trial_is_no_longer_found_by_the_name():
    _, unselected = (Trial.objects.create(title="Essai", sponsor="Claire Fabre") for _ in range(2))
    personal_data.erase_from_trials(Trial.objects.exclude(pk=unselected.pk), SUBJECT)
    assert list(Trial.objects.matching("fabre")) == [unselected]
