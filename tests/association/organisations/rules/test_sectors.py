import pytest

from association.organisations.rules.sectors import deduce_sector

PUBLIC = "26310001200015"
OTHER = "77568873201234"


@pytest.mark.parametrize(
    ("siret", "type_code", "sector"),
    [
        (PUBLIC, "clinique", "public"),
        (OTHER, "clinique", "private"),
        (OTHER, "ch", "unknown"),
        (None, "ch", "public"),
        (None, "", "unknown"),
    ],
)
def test_sector_follows_the_siret_then_the_type_unless_they_disagree(siret, type_code, sector):
    assert deduce_sector(siret, type_code) == sector
