"""Tests of what a record tells of agreements, projects and acknowledgements."""

import pytest
from django.utils.html import strip_tags

from association.involvements.registry import Line
from cms.backoffice.roles import Role
from tests import factories
from tests.association.governance.test_involvements import get_line, read
from tests.association.people.test_involvements import get_held, get_told
from tests.steering.factories import create_agreement, create_project, days_from_today


@pytest.fixture
def secretary(create_staff_user):
    return create_staff_user(Role.GOVERNANCE_SECRETARY)


def test_agreement_is_to_follow_until_its_renewal_is_decided(secretary, create_staff_user):
    hospital = factories.OrganisationFactory()
    contact = factories.create_person()
    create_agreement(organisation=hospital, person=contact, title="Sans fin")
    create_agreement(organisation=hospital, title="Proche", last_on=days_from_today(20))
    create_agreement(organisation=hospital, title="Oubliée", last_on=days_from_today(-1))
    create_agreement(organisation=hospital, title="Finie", last_on=days_from_today(-1), not_renewed=True)
    renewed = create_agreement(organisation=hospital, title="Ancienne", last_on=days_from_today(-1))
    create_agreement(organisation=hospital, title="Nouvelle", renews=renewed)

    followed = get_line(hospital, secretary, Line.OPEN)
    assert followed == ["Convention échue : Oubliée", "Convention à renouveler : Proche"]
    assert len(get_held(hospital, secretary, "agreement")) == 4
    assert len(get_told(hospital, secretary, "agreement")) == 6
    assert len(get_held(contact, secretary, "agreement")) == 1
    assert not get_told(hospital, create_staff_user(Role.OBSERVATORY_MANAGER), "agreement")


@pytest.mark.both_databases
def test_parts_in_a_project_last_as_long_as_it_does(secretary):
    person = factories.create_person()
    hospital = factories.OrganisationFactory()
    project = create_project(lead=person)
    project.partners.create(organisation=hospital)
    project.steps.create(title="Relire", responsible=person, due_on=days_from_today(-1))
    project.steps.create(title="Écrire", responsible=person, done_on=days_from_today(-5))
    project.phases.create(name="lancement", on=days_from_today(-30))
    end = project.phases.create(name="abandonne", on=days_from_today(1))
    parts = ((person, "project"), (hospital, "project_partner"))

    assert [read(get_held(record, secretary, code)) for record, code in parts] == [["Lancement"]] * 2
    assert get_line(person, secretary, Line.OPEN) == ["En retard : Relire"]

    end.on = days_from_today(0)
    end.save()
    assert not any(get_held(record, secretary, code) for record, code in parts)
    assert [read(get_told(record, secretary, code)) for record, code in parts] == [["Abandonné"]] * 2
    assert get_line(person, secretary, Line.OPEN) == []
    abandoned, done = get_told(person, secretary, "project_step")
    assert strip_tags(abandoned.status) == "Sans suite"
    assert strip_tags(done.status).startswith("Fait le")
