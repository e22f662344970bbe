"""Tests of what an organisation's record tells of its contacts, sites, licences and partnerships."""

from datetime import date, timedelta

import pytest
from django.utils.html import strip_tags

from association.involvements.registry import Line
from association.involvements.story import Story
from association.organisations.models import CancerActivity, OrganisationContact, Partnership
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.association.people.test_involvements import get_held, get_told
from tests.factories import OrganisationFactory


@pytest.fixture
def reader(create_staff_user):
    return create_staff_user(Role.NEWSLETTER_MANAGER)


def test_contacts_are_called_before_the_switchboard(reader):
    hospital = OrganisationFactory(phone="05 61 00 00 00")
    contacts = OrganisationContact.objects
    contacts.create(organisation=hospital, role="billing", name="Léa <Roy>", email="lea@chu.invalid")
    contacts.create(organisation=hospital, label="Accueil")
    contact, switchboard = Story(hospital, reader).get_lines()[Line.CALL]
    assert contact.startswith('Léa &lt;Roy&gt; (facturation) · <a href="mailto:lea@chu.invalid"')
    assert switchboard.startswith('Standard · <a href="tel:')
    assert len(get_held(hospital, reader, "contact")) == 2


def test_site_and_legal_entity_lead_to_each_other(reader):
    hospital = OrganisationFactory(display_name="CHU", phone="05 61 00 00 00")
    OrganisationFactory(kind="site", parent=hospital, display_name="Ancien", closed_on=today())
    site = OrganisationFactory(kind="site", parent=hospital, display_name="Nord")
    (parent,) = Story(site, reader).get_lines()[Line.CALL]
    assert hospital.get_backoffice_url() in parent
    held = [(strip_tags(row.text), strip_tags(row.status)) for row in get_held(hospital, reader, "site")]
    assert held == [("Site : Nord", ""), ("Site : Ancien", "Fermé")]


def test_licence_names_its_site_and_leaves_the_holdings_when_it_ends(reader):
    hospital = OrganisationFactory()
    site = OrganisationFactory(kind="site", parent=hospital, display_name="Nord")
    activity = CancerActivity.objects.exclude(parent=None).first()
    site.licences.create(activity=activity, number="76-1", start_on=date(2020, 3, 2), source="FINESS")
    site.licences.create(activity=activity, start_on=date(2015, 3, 2), end_on=date(2020, 3, 2))
    (held,) = get_held(hospital, reader, "licence")
    assert strip_tags(held.text).endswith(" – Nord")
    assert held.details == ["Depuis le 2 mars 2020 · n° 76-1 · source : FINESS"]
    assert [told.text.startswith("Fin") for told in get_told(site, reader, "licence")] == [False, True, False]


def test_partnership_that_has_not_started_says_so(reader):
    organisation = OrganisationFactory()
    Partnership.objects.create(
        organisation=organisation, kind="research", start_on=today() + timedelta(days=3)
    )
    (held,) = get_held(organisation, reader, "partnership")
    assert held.details[0].startswith("À partir du")
