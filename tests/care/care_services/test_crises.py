"""The directories that a crisis opens without waiting for the health authority."""

import pytest

from care.care_services.services import crises
from care.models import CareService, CrisisDirectory, ValidationBatch
from cms.core.errors import BusinessRuleError
from cms.site.editorial.models import Crisis
from tests.care.factories import LONG_AGO, create_entry, create_facility
from tests.care.helpers import read_fields
from tests.effects import record_effects
from tests.factories import now, today

pytestmark = pytest.mark.django_db


def create_past_crisis():
    return Crisis.objects.create(title="Passée", state="over", begun_at=now(), ended_at=now())


def test_no_directory_opens_outside_a_crisis():
    create_past_crisis()
    assert crises.get_ongoing_crisis() is None
    with pytest.raises(BusinessRuleError, match="Aucune crise"):
        crises.open_directory(kind="fertilite", note="", services=[])


def test_chosen_services_are_confirmed_and_checked_drafts_are_published_provisionally():
    def create_service(kind="fertilite", **fields):
        return create_entry(CareService, hospital, kind=kind, **fields)

    def create_draft(**change):
        draft = create_service(validated_on=None)
        draft.changes.create(**change)
        return draft

    crisis = Crisis.objects.create(title="Épidémie", state="on", begun_at=now())
    hospital = create_facility()
    published = create_service()
    drafts = [
        create_draft(state="checked"),
        create_draft(state="sent", batch=ValidationBatch.objects.create()),
    ]
    ineligible = [
        create_draft(state="proposed"),
        create_draft(state="checked", field="place"),
        create_service("domicile"),
        create_service(closed_on=today()),
    ]
    create_service()
    with record_effects() as effects:
        for note in ("Appelez", "Appelez avant"):
            crises.open_directory(kind="fertilite", note=note, services=[published, *drafts, *ineligible])
    assert crises.get_ongoing_crisis() == crisis
    assert list(crisis.directories.values_list("kind", "note")) == [("fertilite", "Appelez avant")]
    assert set(CareService.objects.filter(confirmed_on=today())) == {published, *drafts}
    assert set(CareService.objects.filter(is_provisional=True, validated_on=today())) == set(drafts)
    assert read_fields(published, "validated_on") == LONG_AGO
    assert (effects.actions, effects.emails) == (["care.publish_in_crisis"] * 2, [])


def test_closing_removes_one_directory_of_the_ongoing_crisis():
    past = create_past_crisis().directories.create(kind="fertilite")
    crisis = Crisis.objects.create(title="Épidémie", state="on", begun_at=now())
    other = crisis.directories.create(kind="domicile")
    crisis.directories.create(kind="fertilite")
    crises.close_directory(kind="fertilite")
    assert list(CrisisDirectory.objects.all()) == [past, other]
