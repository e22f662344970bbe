"""Tests of the workplace field."""

import pytest

from tests.factories import OrganisationFactory
from training.registration.workplace import WorkplaceField

pytestmark = pytest.mark.django_db


def test_workplace_is_recognised_unless_it_is_ambiguous_or_private():
    entity = OrganisationFactory(
        display_name="Hôpital du Lac", short_name="HDL", city="Pau", finess="640000014"
    )
    OrganisationFactory(display_name=str(entity), city="Pau", finess="640000022", kind="site", parent=entity)
    OrganisationFactory(display_name=str(entity), city="Dax", finess="400000014")
    OrganisationFactory(display_name="Laboratoire Discret", finess=None)
    field = WorkplaceField(required=False)
    assert field.clean("hopital du lac (Pau)") == field.clean("hdl") == entity
    for text in ("Hôpital du Lac", "Laboratoire Discret", ""):
        assert field.clean(text) == text
    assert field.widget.render("workplace", entity).count("<option") == 2


def test_workplace_is_recognised_by_its_usual_abbreviation():
    hospital = OrganisationFactory(display_name="Centre hospitalier Albi", city="Albi", finess="810000014")
    assert WorkplaceField().clean("CH d'Albi") == hospital
