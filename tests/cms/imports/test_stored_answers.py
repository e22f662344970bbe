"""An answer given during an import is reused only for the same record, word or column."""

import pytest

from cms.imports.answers import answer_row_questions
from cms.imports.stored_answers import store_answer
from cms.imports.uploads import save_column_mapping
from tests import factories
from tests.cms.imports.helpers import count_states, stage_rows, upload

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("unbounded_reader")]

CENTRE = {"Raison sociale": "3C de l’Eure", "Commune": "Évreux"}
CHARITY = {"Raison sociale": "Europa Donna", "Commune": "Paris"}


def answer_first_row(batch, cell=None):
    """Answer the question of the first row, by default with its first choice."""
    messages = batch.rows.get(line=2).messages
    rank = next(rank for rank, message in enumerate(messages) if message.get("choices"))
    answer_row_questions(batch=batch, answers={(2, rank): cell or messages[rank]["choices"][0][0]})


def test_kind_chosen_for_one_organisation_is_reused_for_that_organisation_only():
    batch = stage_rows("organisations", CENTRE, CHARITY)
    answer_first_row(batch)
    for import_batch in (batch, stage_rows("organisations", CENTRE, CHARITY)):
        assert list(import_batch.rows.values_list("state", flat=True)) == ["new", "asked"]


def test_kind_stored_under_an_empty_key_is_neither_applied_nor_preselected():
    store_answer("cellule:nature/", "Entité juridique")
    row = stage_rows("organisations", CHARITY).rows.get()
    assert (row.state, row.messages[0]["likely"]) == ("asked", False)


def test_answer_about_a_symbol_is_not_applied_to_another_symbol():
    batch = stage_rows("organisations", CENTRE | {"Nature": "*"}, CHARITY | {"Nature": "+"})
    answer_first_row(batch)
    assert count_states(batch) == {"new": 1, "asked": 1}


def test_day_chosen_for_one_incomplete_date_is_not_applied_to_another_record():
    college = factories.CollegeFactory()
    cells = {"Collège": college.name, "Candidature le": "mars 2016"}
    rows = [cells | {"Référence organisation": factories.OrganisationFactory().reference} for _ in range(2)]
    batch = stage_rows("memberships", *rows)
    answer_first_row(batch, "31/03/2016")
    assert batch.rows.get(line=2).state == "new"
    assert batch.rows.get(line=3).state != "new"


def test_organisation_chosen_for_a_placeholder_name_is_not_reused():
    factories.OrganisationFactory(display_name="Clinique d’Armor", city="Paimpol")
    row = {"Organisation": "???", "Commune": "Paimpol", "Collège": factories.CollegeFactory().name}
    row["Candidature le"] = "10/01/2024"
    answer_first_row(stage_rows("memberships", row))
    assert count_states(stage_rows("memberships", row)) == {"asked": 1}


@pytest.mark.parametrize(("heading", "read_as"), [("", "colonne 2"), ("#", "#")])
def test_mapping_of_an_untitled_column_is_not_applied_to_the_next_file(heading, read_as):
    rows = [["Raison sociale", heading, "Nature"], ["Europa Donna", "Paris", "Entité juridique"]]
    save_column_mapping(batch=upload("organisations", rows), columns={read_as: "Commune"}, filled={})
    assert "city" not in upload("organisations", rows).rows.get().values
