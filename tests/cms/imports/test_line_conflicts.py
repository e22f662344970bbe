"""The preview reports conflicting rows of a file with both line numbers."""

import pytest

from association.organisations.models import Organisation
from cms.imports import line_conflicts
from cms.imports.confirmation import confirm
from cms.imports.uploads import set_included
from tests import factories
from tests.cms.imports.helpers import count_states, join_row_messages, stage_rows

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("unbounded_reader")]


def test_rows_matching_one_record_by_different_identifiers_conflict():
    organisation = factories.OrganisationFactory(finess="310781406", phone="")
    batch = stage_rows(
        "organisations",
        {
            "Raison sociale": organisation.name,
            "Référence": organisation.reference,
            "Téléphone": "05 61 00 00 00",
        },
        {"Raison sociale": organisation.name, "N° FINESS": "310781406", "Téléphone": "05 62 00 00 00"},
    )
    assert "Même identifiant que la ligne 2" in join_row_messages(batch.rows.get(line=3))
    set_included(batch=batch, line=2, included=False)
    assert count_states(batch) == {"changed": 2}, "one set aside leaves its place to the other"
    set_included(batch=batch, line=2, included=True)
    set_included(batch=batch, line=2, included=False)
    confirm(batch=batch, user=None)
    assert Organisation.objects.get().phone == "05 62 00 00 00"


def test_overlapping_memberships_conflict():
    factories.CollegeFactory(name="Établissements")
    organisation = factories.OrganisationFactory()
    line = {"Référence": organisation.reference, "Collège": "Établissements"}
    first = line | {"Candidature le": "10/01/2014", "Fin : nature": "Refus", "Fin le": "10/03/2014"}
    overlapping = line | {"Candidature le": "10/02/2014"}
    second = line | {"Candidature le": "10/01/2024"}
    batch = stage_rows("memberships", first, overlapping, second)
    assert "À la ligne 2, cette organisation a déjà une adhésion à ce moment-là" in join_row_messages(
        batch.rows.get(line=3)
    )
    confirm(batch=batch, user=None)
    assert organisation.memberships.count() == 2


def test_number_of_rows_per_record_is_limited(monkeypatch):
    monkeypatch.setattr(line_conflicts, "MAX_LINES_PER_KEY", 2)
    factories.CollegeFactory(name="Établissements")
    line = {
        "Référence": factories.OrganisationFactory().reference,
        "Collège": "Établissements",
        "Fin : nature": "Refus",
    }
    rejected_applications = [
        line | {"Candidature le": f"10/01/{year}", "Fin le": f"10/03/{year}"} for year in (2014, 2015, 2016)
    ]
    batch = stage_rows("memberships", *rejected_applications)
    assert ["c’est le maximum" in join_row_messages(row) for row in batch.rows.all()] == [False, False, True]
