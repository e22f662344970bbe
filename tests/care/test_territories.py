"""The filter of the directories by health territory."""

import pytest

from care.boards.public.search import BoardSearch
from care.care_services.search import ServiceSearch
from care.facilities.directory import FacilitySearch
from care.models import CareService, DirectorySettings
from cms.core.query_filters import UnknownChoiceError
from tests.care.factories import MENDE, create_entry, create_facility
from tests.public_site import make_territory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("territories")
NORTH = {"territoire": "Nord"}


@shared_fixture
def territories():
    make_territory()
    DirectorySettings.objects.create(territories="Nord : 12, 48000\nSud : 31")


def test_facilities_boards_and_services_belong_to_the_territory_of_their_address():
    inside = create_facility(None, "ME030", **MENDE | {"postcode": "48001", "city": "Mende Cedex"})
    outside = create_facility(None, "ME030", **MENDE | {"postcode": "48100", "city": "Marvejols"})
    own, shared, _ = (create_entry(organisation=place) for place in (inside, outside, outside))
    shared.co_organisers.add(inside)
    local, visiting, _ = (
        create_entry(CareService, place, towns_served=area)
        for place, area in ((inside, ""), (outside, "12"), (outside, ""))
    )
    assert [row.organisation for row in FacilitySearch(NORTH).facilities()] == [inside]
    assert set(BoardSearch(NORTH).boards()) == {own, shared}
    assert {result.service for result in ServiceSearch(NORTH).get_results()} == {local, visiting}


def test_territory_that_was_removed_shows_nothing():
    with pytest.raises(UnknownChoiceError, match="Territoire de santé"):
        FacilitySearch({"territoire": "Ouest"})
