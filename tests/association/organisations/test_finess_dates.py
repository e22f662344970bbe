"""Tests of future and invalid dates in FINESS+ files."""

import pytest

from association.organisations.models import TreatmentLicence
from cms.core.dated import today
from tests.association.organisations.national_files import ege, exercised, holder, licence, pmej
from tests.association.organisations.test_finess_plus import activities, applied, known, structures
from tests.cms.imports.files import states, texts

pytestmark = pytest.mark.django_db


def test_future_licence_is_not_imported_twice():
    site = known(1)
    future_licence = licence(
        "A", dateDebutActiviteAutorisee="2090-01-01", dateFinEffectiveActivite="2097-01-01"
    )
    applied(activities(holder(1, (1, [exercised("A")]), licences=[future_licence])))
    second_batch = activities(holder(1, (1, [exercised("A")]), licences=[future_licence]))
    assert states(second_batch) == {"unchanged": 1}
    extended_entity = holder(
        1, (1, [exercised("A"), exercised("B")]), licences=[future_licence, licence("B", code="ME042")]
    )
    applied(activities(extended_entity))
    assert sorted(site.licences.values_list("number", flat=True)) == ["76-A", "76-B"]


@pytest.mark.parametrize("day", ["2026-02-31", "2026-13-01", "9999-12-31"])
def test_invalid_licence_date_rejects_only_that_licence(day):
    site = known(1)
    other = known(2)
    entity = holder(
        1,
        (1, [exercised("A")]),
        (2, [exercised("B")]),
        licences=[licence("A", dateDebutActiviteAutorisee=day), licence("B", dateFinEffectiveActivite=None)],
    )
    batch = activities(entity)
    assert states(batch) == {"changed": 1, "refused": 1}
    assert "Cette date n’existe pas" in str(texts(batch.rows.get(state="refused")))
    applied(batch)
    assert not site.licences.exists()
    assert other.licences.exists()


def test_site_with_invalid_closing_date_is_refused():
    site = known(1)
    batch = structures(pmej(1, ege(1, dateFermeture="2025-02-31")))
    assert (batch.rows.get().state, texts(batch.rows.get())) == ("refused", ["Cette date n’existe pas."])
    site.refresh_from_db()
    assert site.closed_on is None


def test_invalid_file_date_defaults_to_today():
    known(1)
    content = holder(1, (1, [exercised("A")]), licences=[licence("A")])
    applied(activities(content, generatedAt="2026-02-31T02:00:00Z"))
    assert TreatmentLicence.objects.get().source_date == today()
