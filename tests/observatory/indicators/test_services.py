"""The definitions, values and targets of indicators."""

from datetime import date
from decimal import Decimal

import pytest
from django.db.models import Q

from cms.core.errors import BusinessRuleError
from observatory.indicators import services
from observatory.indicators.figures import YearMeasurements
from observatory.indicators.rules import Value
from observatory.indicators.sources import INDICATOR_SOURCES
from observatory.models import Indicator, IndicatorValue, Target
from tests.care.factories import create_facility
from tests.care.helpers import move_clock, read_fields
from tests.effects import record_effects
from tests.observatory.factories import create_board
from tests.shared_fixtures import shared_fixture

DEFINITION = {"from_year": 2026, "numerator": "PPS", "source": "3C"}


@shared_fixture
def indicator():
    return Indicator.objects.create(code="essai.nombre", label="Essai")


def record(indicator, number, **fields):
    value = None if number is None else Value(Decimal(number))
    defaults = {"year": 2026, "status": "connu", "source": "Archives"}
    services.record_value(indicator=indicator, value=value, **defaults | fields)


def test_installation_adds_the_missing_indicators_and_keeps_the_others(db):
    own = Indicator.objects.create(code="pps.remis", label="Le nôtre")
    services.install_default_indicators()
    installed = Indicator.objects.in_bulk(field_name="code")
    assert INDICATOR_SOURCES.keys() <= installed.keys()
    assert read_fields(own, "label") == "Le nôtre"
    assert installed["rcp.dossiers"].counts_patients
    assert installed["rcp.dossiers"].definitions.get().version == 1


def test_definitions_are_numbered_by_indicator_and_must_differ_from_the_last(indicator):
    Indicator.objects.create(code="autre").definitions.create(version=7, **DEFINITION)
    with record_effects() as effects:
        services.add_definition(indicator=indicator, **DEFINITION)
        services.add_definition(indicator=indicator, **DEFINITION | {"source": "DCC"})
    with pytest.raises(BusinessRuleError, match="identique"):
        services.add_definition(indicator=indicator, **DEFINITION | {"source": "DCC"})
    assert list(indicator.definitions.values_list("version", "source")) == [(1, "3C"), (2, "DCC")]
    assert (effects.actions, effects.emails) == (["observatory.define"] * 2, [])


def test_definition_of_a_ratio_needs_a_denominator(indicator):
    indicator.unit = "pourcentage"
    with pytest.raises(BusinessRuleError, match="dénominateur"):
        services.add_definition(indicator=indicator, **DEFINITION)
    services.add_definition(indicator=indicator, denominator="Patients", **DEFINITION)
    assert indicator.definitions.get().denominator == "Patients"


def test_new_value_corrects_only_the_different_value_of_its_own_period_and_place(indicator, manager):
    record(indicator, 1180)
    first = IndicatorValue.objects.get()
    for other in ({"year": 2025}, {"quarter": 1}, {"organisation": create_facility()}):
        record(indicator, 7, **other)
    with record_effects() as effects:
        record(indicator, 181, user=manager)
        record(indicator, 181)
    assert read_fields(first.correction, "numerator", "recorded_by") == (181, manager.pk)
    assert (IndicatorValue.objects.count(), IndicatorValue.objects.current().count()) == (5, 4)
    assert effects.emails == []


def test_value_corrects_the_row_in_force_rather_than_a_withdrawn_one(indicator):
    in_force = indicator.values.create(year=2026, numerator=1)
    indicator.values.create(year=2026, status="retire")
    record(indicator, None, status="retire")
    withdrawal = IndicatorValue.objects.last()
    record(indicator, 2)
    assert (withdrawal.corrects, IndicatorValue.objects.last().corrects) == (in_force, withdrawal)


def test_target_keeps_its_validations_until_its_number_changes(indicator):
    def set_target(number, **dates):
        services.set_target(indicator=indicator, year=2026, number=Decimal(number), **dates)
        return indicator.targets.get(year=2026).validations

    first, second = date(2026, 1, 5), date(2026, 2, 5)
    assert set_target(25, ars_on=first, inca_on=first) == "ARS et INCa"
    assert set_target(25) == "ARS et INCa"
    assert set_target(30, ars_on=first, inca_on=second) == "INCa"
    assert set_target(35) == ""


def test_target_without_a_number_is_deleted_and_no_other(indicator):
    others = {
        indicator.targets.create(year=2027, number=1),
        Indicator.objects.create(code="autre").targets.create(year=2026, number=1),
    }
    with record_effects() as effects:
        for number in (None, Decimal(5), None):
            services.set_target(indicator=indicator, year=2026, number=number)
    assert set(Target.objects.all()) == others
    assert (effects.actions, effects.emails) == (["observatory.target"] * 3, [])


@pytest.mark.parametrize(("month", "day", "years"), [(1, 7, [2027]), (1, 8, []), (2, 1, [])])
def test_state_of_the_site_is_kept_for_the_past_year_in_the_first_week_of_january(
    db, clock, month, day, years
):
    board = create_board()
    snapshot = Indicator.objects.create(code="rcp.informatisees", unit="pourcentage")
    Indicator.objects.create(code="rcp.nombre")
    Indicator.objects.create(code="dcc.comptes")
    snapshot.values.create(year=2026, numerator=1, denominator=1)
    snapshot.values.create(year=2027, numerator=1, denominator=1, organisation=board.organisation)
    move_clock(clock, 2028, month, day, 3)
    services.snapshot_year_end_values()
    recorded = IndicatorValue.objects.filter(source__startswith="État du site")
    assert list(recorded.values_list("indicator", "year", "numerator", "denominator")) == [
        (snapshot.pk, year, 0, 1) for year in years
    ]


def test_year_end_does_not_replace_a_value_of_the_past_year(db, clock):
    create_board()
    typed = Indicator.objects.create(code="rcp.informatisees").values.create(year=2027, numerator=1)
    move_clock(clock, 2028, 1, 1, 3)
    services.snapshot_year_end_values()
    assert IndicatorValue.objects.get() == typed


def test_yearly_values_are_stored_for_the_chosen_indicators_and_the_years_of_a_curve(indicator, clock):
    other = Indicator.objects.create(code="autre")
    record(other, 5)
    for year in (2015, 2016, 2027, 2028):
        record(indicator, 10, year=year)
    services.store_yearly_values(Q(pk=indicator.pk))
    assert sorted(read_fields(indicator, "yearly_values")) == ["2016", "2027"]
    assert read_fields(other, "yearly_values") == {}
    assert YearMeasurements(2026).reuse_stored() is None
    services.store_yearly_values()
    assert list(read_fields(other, "yearly_values")) == ["2026"]
    assert YearMeasurements(2026).reuse_stored()
