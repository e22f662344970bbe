"""How a detail page groups its sections into tabs and chooses its primary action."""

import pytest

from cms.backoffice.display import link
from cms.backoffice.views.inspection import (
    SUMMARY_TAB,
    CollapsedTableSection,
    FieldsSection,
    TableSection,
    arrange_actions,
    build_tabs,
)
from cms.core.french import euros


def table(heading, **options):
    return TableSection(heading, [], [], **options)


def action(label):
    """Return an action that is primary if its label ends with "*", and destructive if with "!"."""
    return {"label": label, "is_primary": label.endswith("*"), "is_destructive": label.endswith("!")}


def test_sections_are_grouped_into_tabs():
    sections = [
        table("À faire"),
        table("Rôles"),
        CollapsedTableSection("Rôles terminés", [], []),
        FieldsSection("Suivi"),
        table("Convoqués", tab="Participants"),
        table("Alertes", tab=SUMMARY_TAB),
        table("Pouvoirs", tab="Participants"),
    ]
    assert [(tab.id, [section.heading for section in tab.sections]) for tab in build_tabs(sections)] == [
        ("onglet-resume", ["À faire", "Suivi", "Alertes"]),
        ("onglet-roles", ["Rôles", "Rôles terminés"]),
        ("onglet-participants", ["Convoqués", "Pouvoirs"]),
    ]


def test_short_page_has_no_tabs():
    assert build_tabs([FieldsSection("Cotisation"), FieldsSection("Appel"), table("Paiements")]) == []


@pytest.mark.parametrize(
    ("labels", "primary", "others"),
    [
        (["edit", "admit*", "sign*"], "admit*", ["edit", "sign*", "history"]),
        (["close!", "edit"], "edit", ["history", "close!"]),
        (["close!", "merge"], None, ["merge", "history", "close!"]),
    ],
)
def test_one_action_is_primary_and_destructive_ones_come_last(labels, primary, others):
    actions = [action(label) for label in [*labels, "history"]]
    context = arrange_actions(actions, [action for action in actions if action["label"] == "edit"])
    assert context["primary_action"] == (primary and action(primary))
    assert context["other_actions"] == [action(label) for label in others]


@pytest.mark.parametrize(
    ("cells", "is_aligned"),
    [
        ([3, None, 1200], True),
        ([euros(1250), euros(-5), "Gratuit"], True),
        (["12 / 20", "0 / 8"], True),
        (["40 %", "", "—"], True),
        ([link("3", "/admin/")], True),
        (["810000331", "2026"], False),
        (["05 61 00 00 01"], False),
        (["12/03/2026"], False),
        ([True, False], False),
        ([None, ""], False),
        (["3", "Albi", "Auch"], False),
    ],
)
def test_column_of_counts_or_amounts_is_aligned_right_unless_it_is_the_first(cells, is_aligned):
    section = TableSection("", [], [[cell, cell] for cell in cells])
    assert section.number_columns == ({1} if is_aligned else set())


def test_link_to_a_deleted_record_says_why_it_shows_nothing(admin_client):
    gone = admin_client.get("/admin/organisation/inspect/999999/")
    assert (gone.status_code, "supprimée, ou fusionnée" in gone.text) == (404, True)
    assert "Cette adresse n’existe pas" in admin_client.get("/admin/nulle-part/").text
