"""Tests of who is reminded of a guideline, and of who is told of its versions."""

from association.organisations.models import OrganisationType, Partnership
from association.people.models import Specialty
from care.entries.models.contacts import CENTRE_TYPE_CODE
from knowledge.guidelines.services.recipients import dispatch_recipients, reminder_recipients
from newsletter.audiences.services.suppression_list import suppress
from tests import factories


def create_person(name, **fields):
    return factories.create_person(email=f"{name}@chu.invalid", **fields)


def test_reminder_goes_to_the_current_leads_of_the_group_or_else_to_the_network(draft):
    assert list(reminder_recipients(draft.page)) == ["contact@exemple.invalid"]
    draft.page.group = group = factories.create_group_role(person=create_person("lou"), role="lead").group
    factories.create_group_role(group, create_person("membre"))
    factories.create_group_role(group, create_person("ancien"), "lead", end_on=factories.today())
    factories.create_group_role(person=create_person("ailleurs"), role="lead")
    assert list(reminder_recipients(draft.page)) == ["lou@chu.invalid"]


def test_members_are_reached_through_their_current_representatives(db):
    factories.create_representative(create_person("anne"))
    factories.create_representative(create_person("ancien"), end_on=factories.today())
    assert list(dispatch_recipients("membres")) == ["anne@chu.invalid"]


def test_representative_of_a_candidate_is_not_written_to_as_a_member(db):
    factories.create_representative(create_person("candidat"), factories.create_candidate().organisation)
    assert dispatch_recipients("membres") == {}


def test_general_practitioners_are_reached_unless_they_left_or_refuse(db):
    create_person("autre")
    for person in (
        create_person("anne"),
        create_person("refus"),
        create_person("parti", departed_on=factories.today()),
    ):
        person.specialties.add(Specialty.objects.get(code="SM54"))
    suppress(address="refus@chu.invalid", reason="objection")
    assert list(dispatch_recipients("ville")) == ["anne@chu.invalid"]


def test_open_centres_and_partners_are_separate_audiences(db):
    centre = OrganisationType.objects.get(code=CENTRE_TYPE_CODE)
    factories.OrganisationFactory(email="3c@chu.invalid", type=centre)
    factories.OrganisationFactory(email="ferme@chu.invalid", type=centre, closed_on=factories.today())
    partner = factories.OrganisationFactory(email="ligue@chu.invalid")
    Partnership.objects.create(organisation=partner, kind="association", start_on=factories.today())
    assert list(dispatch_recipients("coordination")) == ["3c@chu.invalid"]
    assert list(dispatch_recipients("partenaires")) == ["ligue@chu.invalid"]
