"""Tests of the changes in a record's thread: who reads which entry, and what it offers."""

import pytest

from association.involvements.registry import Topic
from association.involvements.story import Story
from association.merging.services.merging import merge
from association.people.models import Person
from association.people.services.affiliations import begin_affiliation
from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.dated import today
from tests.factories import (
    OrganisationFactory,
    UserFactory,
    create_candidate,
    create_person,
    create_representative,
)


@pytest.fixture
def administrator(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


def get_changes(record, user):
    story = Story(record, user)
    return [entry.sentence for entry in story.get_entries(story.get_events(Topic.CHANGES))]


def get_labels(sentence):
    return [action.label for action in sentence.actions]


def test_change_says_who_changed_what_until_its_values_are_erased(administrator):
    organisation = OrganisationFactory(sector="public", is_regional_referral_centre=True)
    changes = {"sector": ["unknown", "public"], "is_regional_referral_centre": [False, True]}
    audit.record(organisation, "backoffice.edit", changes=changes, user=administrator)
    (change,) = get_changes(organisation, administrator)
    assert change.text.startswith(f"Modification, par {administrator}, à ")
    assert change.details == ["Secteur : Non renseigné → Public", "Pôle régional de recours : non → oui"]
    assert get_labels(change) == ["Rétablir"]

    audit.erase_values(organisation)
    (change,) = get_changes(organisation, administrator)
    assert (change.details, change.actions) == (["Secteur", "Pôle régional de recours"], [])


def test_label_offers_the_form_and_a_replaced_value_offers_nothing(administrator):
    organisation = OrganisationFactory(city="Albi")
    audit.record(organisation, "backoffice.edit", changes={"city": ["Toulouse", "Blagnac"]})
    audit.record(organisation, "backoffice.edit", changes={"type": ["CHU", None]})
    assert [get_labels(change) for change in get_changes(organisation, administrator)] == [["Modifier"], []]


def test_adding_people_does_not_give_their_changes(administrator, create_staff_user):
    person = create_person()
    audit.record(person, "backoffice.edit", changes={"phone": ["", "05 61 00 00 00"]})
    audit.record(person, "people.read_interests", user=UserFactory())
    assert get_changes(person, create_staff_user(Role.TRAINING_MANAGER)) == []
    assert len(get_changes(person, administrator)) == 1, "who read a declaration needs its own permission"
    assert len(get_changes(person, create_staff_user(Role.NETWORK_ADMINISTRATOR))) == 2


def test_memberships_and_representatives_need_their_own_permission(administrator, create_staff_user):
    organisation = OrganisationFactory(city="Albi")
    audit.record(organisation, "backoffice.edit", changes={"city": ["Toulouse", "Albi"]})
    create_candidate(organisation)
    create_representative(organisation=organisation)
    create_candidate()
    designation, application, _ = get_changes(organisation, administrator)
    assert designation.text.startswith("Désignation d’un représentant")
    assert application.text.startswith("Candidature")
    (own,) = get_changes(organisation, create_staff_user(Role.DIRECTORY_MANAGER))
    assert own.actions == []
    assert get_changes(organisation, create_staff_user(Role.TRAINING_MANAGER)) == []


def test_entry_that_another_involvement_tells_is_only_under_its_topic(administrator):
    person = create_person()
    begin_affiliation(person=person, organisation=OrganisationFactory(), start_on=today(), user=administrator)
    assert [event.code for event in Story(person, administrator).get_events()] == ["post"]
    (change,) = get_changes(person, administrator)
    assert change.text.startswith(f"Poste ajouté, par {administrator}")


def test_survivor_shows_the_changes_of_the_absorbed_record_and_cannot_revert_them(administrator):
    survivor = create_person(phone="05 61 00 00 00")
    absorbed = create_person(phone="05 61 00 00 00")
    audit.record(absorbed, "backoffice.edit", changes={"phone": ["", "05 61 00 00 00"]})
    merge(model=Person, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=administrator)
    *of_merge, change = get_changes(survivor, administrator)
    assert len(of_merge) == 2
    assert change.text.startswith("Modification (fiche fusionnée)")
    assert change.actions == []
