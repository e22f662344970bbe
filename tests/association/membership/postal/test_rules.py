"""An address keeps to six lines of 38 characters, and loses nothing that the carrier needs."""

import pytest

from association.membership.postal.rules import Place, build_address_lines

LONG_NAME = "Association régionale pour le développement des soins de support en cancérologie"


@pytest.mark.parametrize(
    ("complement", "ending"),
    [
        ("", ["2 RUE DU SACRE COEUR", "31059 TOULOUSE CEDEX 9"]),
        ("Bâtiment B", ["Bâtiment B", "2 RUE DU SACRE COEUR", "31059 TOULOUSE CEDEX 9"]),
        ("B.P. 12", ["2 RUE DU SACRE COEUR", "B P 12", "31059 TOULOUSE CEDEX 9"]),
    ],
)
def test_lines_follow_the_order_of_the_standard(complement, ending):
    place = Place("Clinique des Prés", "2, rue du Sacré-Cœur", complement, "31059 Toulouse Cedex 9")
    lines = build_address_lines(place, "Dr Anne Martin", "Directrice")
    assert lines == ["Clinique des Prés", "Dr Anne Martin", "Directrice", *ending]


def test_only_a_line_that_is_too_long_is_abbreviated():
    street = "1 avenue du Professeur Jean-Baptiste Poulhès"
    place = Place("Centre hospitalier universitaire de Toulouse", street, "", "81000 Saint-Juéry")
    assert build_address_lines(place, "M. Paul Roy") == [
        "CHU de Toulouse",
        "M. Paul Roy",
        "1 AV DU PR JEAN BAPTISTE POULHES",
        "81000 SAINT JUERY",
    ]


def test_role_goes_before_the_end_of_a_long_name():
    lines = build_address_lines(Place(LONG_NAME, "2 rue Haute", "", "81000 Albi"), "M. Paul Roy", "Président")
    assert (" ".join(lines[:3]), lines[3]) == (LONG_NAME, "M. Paul Roy")
    lines = build_address_lines(Place(LONG_NAME, "2 rue Haute", "CS 1", "81000 Albi"), "M. Paul Roy")
    assert lines[2:] == ["M. Paul Roy", "2 RUE HAUTE", "CS 1", "81000 ALBI"]
    assert max(map(len, lines)) <= 38
