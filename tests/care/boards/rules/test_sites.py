"""The patients and the official code that the name of a board suggests."""

import pytest

from care.boards.rules.sites import propose_dedication, propose_official_code


@pytest.mark.parametrize(
    ("title", "sites", "dedication"),
    [
        ("RCP oncogériatrie", ["polyvalente"], "personne-agee"),
        ("RCP enfants et adultes", ["sarcome"], ""),
        ("RCP tumeurs rares", ["polyvalente", "cancers-rares"], "cancer-rare"),
        ("RCP tumeurs rares", ["sarcome", "cancers-rares"], ""),
        ("RCP du jeudi", ["polyvalente"], ""),
        ("RCP du jeudi", ["aja"], "jeune-adulte"),
        ("RCP du jeudi", ["aja", "sarcome"], ""),
    ],
)
def test_board_is_reserved_if_its_name_or_its_only_site_says_so(title, sites, dedication):
    assert propose_dedication(title, sites) == dedication


def test_official_code_is_that_of_geriatrics_or_else_of_the_first_site():
    sites = ["gynecologie", "senologie"]
    assert [propose_official_code(sites, dedication) for dedication in ("", "personne-agee")] == [
        "211",
        "220",
    ]
