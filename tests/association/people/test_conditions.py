"""The conditions on what people and organisations have. `test_random_questions.py` tries their periods."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.involvements.asking import NOW, Period, QuestionError
from association.organisations.models import (
    CancerActivity,
    Department,
    Organisation,
    OrganisationContact,
    Partnership,
)
from association.people.models import Person, PersonEmail
from association.people.services.public_profiles import set_public_profile
from association.questions.question import Condition, Group
from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.dated import today
from tests import factories
from tests.association.privacy.services.factories import create_row
from tests.association.questions.helpers import ask
from tests.clock import advance_clock

pytestmark = pytest.mark.django_db
DAY = timedelta(days=1)


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


def test_declaration_is_valid_until_it_expires_or_is_replaced(user, create_staff_user):
    expired, renewed = factories.PersonFactory.create_batch(2)
    for person, first_day, end in ((expired, -9, 0), (renewed, -9, 5), (renewed, -2, 30)):
        dates = {"declared_on": today() + first_day * DAY, "valid_until": today() + end * DAY}
        create_row("people.InterestDeclaration", person=person, **dates)
    is_valid = Condition("interest_declaration", period=NOW)
    ends_soon = Condition("interest_declaration", {"last_day": ["", str(today() + 4 * DAY)]}, NOW)

    assert ask(Person, user, is_valid) == {renewed}
    assert ask(Person, user, is_valid, on=today() - 10 * DAY) == set()
    assert ask(Person, user, ends_soon) == set()
    assert ask(Person, user, ends_soon, on=today() - 3 * DAY) == {expired, renewed}
    with pytest.raises(QuestionError, match="Vos rôles"):
        ask(Person, create_staff_user(Role.NEWSLETTER_MANAGER), is_valid)


def test_activity_includes_its_mentions_and_their_practices(user):
    activities = CancerActivity.objects.in_bulk(field_name="code")
    for_mention, for_practice = factories.OrganisationFactory.create_batch(2)
    for_mention.licences.create(activity=activities["ME032"])
    for_practice.licences.create(activity=activities["PTS03"])

    for code, expected in [
        ("MO008", {for_mention, for_practice}),
        ("ME032", {for_mention, for_practice}),
        ("PTS03", {for_practice}),
        ("MO010", set()),
    ]:
        assert (
            ask(Organisation, user, Condition("licence", {"activity": [str(activities[code].pk)]}))
            == expected
        )


def test_only_a_published_profile_counts(user):
    published, draft = factories.PersonFactory.create_batch(2)
    set_public_profile(person=published, user=None, published=True)
    set_public_profile(person=draft, user=None, published=False)

    assert ask(Person, user, Condition("public_profile")) == {published}


@pytest.mark.both_databases
def test_borne_address_finds_each_person_who_is_trusted_to_have_it(user):
    organisation = factories.OrganisationFactory(email="Accueil@chu.invalid")
    OrganisationContact.objects.create(organisation=organisation, role="billing", email="compta@chu.invalid")
    at_desk = {factories.create_person(email="accueil@chu.invalid") for _ in range(2)}
    accountant = factories.create_person(email="compta@chu.invalid")
    claimant = factories.create_person()
    PersonEmail.objects.create(person=claimant, address="compta@chu.invalid", source=PersonEmail.FROM_SPACE)

    assert ask(Person, user, Condition("general_address")) == at_desk
    assert ask(Person, user, Condition("contact_address")) == {accountant}


def test_contacts_sites_and_partnerships_of_a_legal_entity_apply_to_its_workplaces(user):
    entity = factories.OrganisationFactory(billing_email="compta@chu.invalid")
    site = factories.OrganisationFactory(kind="site", parent=entity, department_id="31")
    Partnership.objects.create(organisation=entity, kind="research", start_on=today())
    worker = factories.create_affiliation(organisation=site).person

    for code, asked, other in [
        ("contact", {"role": ["billing"]}, {"role": ["training"]}),
        ("site", {"department": ["31"], "state": ["open"]}, {"state": ["closed"]}),
        ("partnership", {"kind": ["research"]}, {"kind": ["network"]}),
    ]:
        assert ask(Organisation, user, Condition(code, asked)) == {entity}
        assert ask(Organisation, user, Condition(code, other)) == set()
        assert ask(Person, user, Condition("post", linked=Group([Condition(code, asked)]))) == {worker}


@pytest.mark.both_databases
def test_changes_are_those_of_the_record_and_of_its_membership(user, create_staff_user):
    membership = factories.create_member()
    earlier, edited = factories.OrganisationFactory.create_batch(2)
    person = factories.create_person()
    audit.record(earlier, "wagtail.edit")
    advance_clock(2 * DAY)
    for record in (edited, membership, person, Department.objects.get(code="2A")):
        audit.record(record, "wagtail.edit")
    since = Period(first_day=timezone.localdate())

    assert ask(Organisation, user, Condition("organisation_change", period=since)) == {
        edited,
        membership.organisation,
    }
    assert ask(Person, user, Condition("person_change", period=since)) == {person}
    with pytest.raises(QuestionError, match="Vos rôles"):
        ask(Person, create_staff_user(Role.NEWSLETTER_MANAGER), Condition("person_change"))


def test_period_that_begins_after_the_day_asked_needs_an_end(user):
    worker = factories.create_affiliation().person
    tomorrow = today() + DAY

    assert ask(Person, user, Condition("post", period=Period(first_day=tomorrow, last_day=tomorrow))) == {
        worker
    }
    with pytest.raises(QuestionError, match="indiquez son dernier jour"):
        ask(Person, user, Condition("post", period=Period(first_day=tomorrow)))


def test_third_nested_link_is_refused(user):
    condition = Condition("name")
    for _ in range(3):
        condition = Condition("post", linked=Group([condition]))

    with pytest.raises(QuestionError, match="au plus 2 fois de suite"):
        ask(Person, user, condition)
