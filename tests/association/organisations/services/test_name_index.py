"""Finding an organisation from a freely typed name and town."""

import pytest

from association.organisations.models import Organisation
from association.organisations.services import name_index
from association.organisations.services.duplicates import build_features_from_input
from association.organisations.services.name_index import OrganisationNameIndex
from tests.association.merging.services.helpers import store_merge
from tests.factories import OrganisationFactory
from tests.shared_fixtures import shared_fixture


def create(name, city, **fields):
    return OrganisationFactory(name=name, display_name=name, city=city, postcode="", **fields)


@shared_fixture
def keys():
    hospital = create("CH de Paimpol", "Paimpol")
    former_names = {"name": "Hôpital Max Querrien", "display_name": "", "short_name": ""}
    entry = {"action": "drop", "model": "organisations.organisation", "pk": 0, "before": former_names}
    store_merge(hospital.pk, 0, entry, model=Organisation)
    return {
        "hospital": hospital.pk,
        "site": create("CH de Paimpol", "Paimpol", kind="site", parent=hospital).pk,
        "albi": create("Clinique Pasteur", "Albi").pk,
        "foix": create("Clinique Pasteur", "Foix").pk,
    }


@pytest.mark.parametrize(
    ("typed", "found"),
    [
        ({"name": "Centre hospitalier Paimpol", "city": "Paimpol"}, "hospital"),
        ({"name": "Centre hospitalier", "city": "Paimpol", "kind": "site"}, "site"),
        ({"name": "Hôpital Max Querrien"}, "hospital"),
        ({"name": "Clinique Pasteur", "city": "Foix"}, "foix"),
        ({"name": "Clinique Pasteur"}, None),
        ({"name": "Clinique Pasteur", "city": "Paimpol"}, None),
    ],
)
def test_exact_match_is_the_only_one_with_that_name_and_town(keys, typed, found):
    assert OrganisationNameIndex().find_exact(build_features_from_input(**typed)) == keys.get(found)


def test_similar_organisations_share_a_word_that_is_not_too_common(keys, monkeypatch):
    index = OrganisationNameIndex()
    by_name = build_features_from_input(name="Polyclinique Pasteur")
    by_town = build_features_from_input(name="Institut Pasteure", city="Foix")

    assert index.find_similar(by_name) == []
    assert index.find_similar(by_town) == [keys["foix"]]
    for limit, found in ((2, [keys["albi"], keys["foix"]]), (1, [])):
        monkeypatch.setattr(name_index, "MAX_ORGANISATIONS_PER_WORD", limit)
        assert index.find_similar(by_name, min_score=40) == found


def test_town_lists_its_organisations_unless_they_are_too_many(keys, monkeypatch):
    monkeypatch.setattr(name_index, "MAX_SUGGESTIONS", 1)
    index = OrganisationNameIndex()

    found = [index.find_in_town(build_features_from_input(city=city)) for city in ("Albi", "Paimpol", "")]

    assert found == [[keys["albi"]], [], []]
