"""Tests of future and invalid dates in FINESS+ files."""

import pytest

from association.organisations.models import TreatmentLicence
from cms.core.dated import today
from tests.association.organisations.finess_files import (
    build_ege,
    build_holder,
    build_licence,
    build_pmej,
    build_site_activity,
)
from tests.association.organisations.test_finess_plus import (
    create_known_organisation,
    run_import,
    stage_activities,
    stage_structures,
)
from tests.cms.imports.helpers import count_states, get_row_messages

pytestmark = pytest.mark.django_db


def test_future_licence_is_not_imported_twice():
    site = create_known_organisation(1)
    future_licence = build_licence(
        "A", dateDebutActiviteAutorisee="2090-01-01", dateFinEffectiveActivite="2097-01-01"
    )
    run_import(stage_activities(build_holder(1, (1, [build_site_activity("A")]), licences=[future_licence])))
    second_batch = stage_activities(
        build_holder(1, (1, [build_site_activity("A")]), licences=[future_licence])
    )
    assert count_states(second_batch) == {"unchanged": 1}
    extended_entity = build_holder(
        1,
        (1, [build_site_activity("A"), build_site_activity("B")]),
        licences=[future_licence, build_licence("B", code="ME042")],
    )
    run_import(stage_activities(extended_entity))
    assert sorted(site.licences.values_list("number", flat=True)) == ["76-A", "76-B"]


@pytest.mark.parametrize("day", ["2026-02-31", "2026-13-01", "9999-12-31"])
def test_invalid_licence_date_rejects_only_that_licence(day):
    site = create_known_organisation(1)
    other = create_known_organisation(2)
    entity = build_holder(
        1,
        (1, [build_site_activity("A")]),
        (2, [build_site_activity("B")]),
        licences=[
            build_licence("A", dateDebutActiviteAutorisee=day),
            build_licence("B", dateFinEffectiveActivite=None),
        ],
    )
    batch = stage_activities(entity)
    assert count_states(batch) == {"changed": 1, "refused": 1}
    assert "Cette date n’existe pas" in str(get_row_messages(batch.rows.get(state="refused")))
    run_import(batch)
    assert not site.licences.exists()
    assert other.licences.exists()


def test_site_with_invalid_closing_date_is_refused():
    site = create_known_organisation(1)
    batch = stage_structures(build_pmej(1, build_ege(1, dateFermeture="2025-02-31")))
    assert (batch.rows.get().state, get_row_messages(batch.rows.get())) == (
        "refused",
        ["Cette date n’existe pas."],
    )
    site.refresh_from_db()
    assert site.closed_on is None


def test_invalid_file_date_defaults_to_today():
    create_known_organisation(1)
    content = build_holder(1, (1, [build_site_activity("A")]), licences=[build_licence("A")])
    run_import(stage_activities(content, generatedAt="2026-02-31T02:00:00Z"))
    assert TreatmentLicence.objects.get().source_date == today()
