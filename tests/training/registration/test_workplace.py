"""Tests of the workplace field."""

import pytest
from django.urls import reverse

from tests.factories import OrganisationFactory
from tests.public_site import restrict_to_signed_in
from tests.training import factories as training_factories
from training.catalogue.models import CataloguePage
from training.registration.workplace import WorkplaceField, suggest_workplaces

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
    assert 'value="Hôpital du Lac (Pau)"' in field.widget.render("workplace", entity)
    assert suggest_workplaces("hopital du l") == ["Hôpital du Lac (Dax)", "Hôpital du Lac (Pau)"]
    assert suggest_workplaces("lac PAU") == suggest_workplaces("hd") == ["Hôpital du Lac (Pau)"]
    assert suggest_workplaces("discret") == suggest_workplaces("du") == suggest_workplaces("") == []


def test_workplace_is_recognised_by_its_usual_abbreviation():
    hospital = OrganisationFactory(display_name="Centre hospitalier Albi", city="Albi", finess="810000014")
    assert WorkplaceField().clean("CH d'Albi") == hospital


def test_generic_words_rank_suggestions_but_attach_nothing():
    names = ["Centre hospitalier Jean Rey", "Hôpital de jour psy", "Clinique Sud"]
    for number, name in enumerate(names):
        OrganisationFactory(display_name=name, city="Foix", finess=f"09000001{number}", type=None)
    main, unit, clinic = (f"{name} (Foix)" for name in names)
    assert suggest_workplaces("hopital de Foix") == suggest_workplaces("CH foix") == [main, unit, clinic]
    assert suggest_workplaces("clinique foix") == [clinic, main, unit]
    assert suggest_workplaces("hôpital psy foix")[0] == unit
    assert suggest_workplaces("clinique") == [clinic]
    assert WorkplaceField().clean("hôpital Jean Rey") == "hôpital Jean Rey"


def test_forms_fetch_workplaces_that_only_readers_of_the_catalogue_get(client, site, course):
    OrganisationFactory(display_name="Hôpital du Lac", city="Pau", finess="640000014")
    session = training_factories.create_session(course)
    url = reverse("workplace_suggestions", args=[session.pk])
    for query in ({}, {"plusieurs": "1"}):
        html = client.get(reverse("session_sign_up", args=[session.pk]), query).text
        assert f'data-workplaces="{url}"' in html and "Hôpital du Lac" not in html
    assert client.get(url, {"q": "lac"}).json() == {"suggestions": [{"title": "Hôpital du Lac (Pau)"}]}
    restrict_to_signed_in(CataloguePage.objects.get())
    assert client.get(url, {"q": "lac"}).status_code == 404
