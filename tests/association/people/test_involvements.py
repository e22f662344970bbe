"""Tests of what a record tells of posts, addresses, consents, declarations and the public profile."""

from datetime import timedelta

import pytest
from django.utils.html import strip_tags

from association.involvements.events import EventKind
from association.involvements.registry import Line
from association.involvements.story import Story
from association.people.models import Affiliation, Person, PersonEmail
from association.people.services.affiliations import begin_affiliation
from association.people.services.consents import record_consent
from association.people.services.declarations import declare_interests
from association.people.services.public_profiles import set_public_profile
from association.questions.lists import build_list_url
from association.questions.question import Condition
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.factories import OrganisationFactory, create_person

LAST_YEAR = timedelta(days=-300)


@pytest.fixture
def administrator(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


def get_held(record, user, code):
    holdings = Story(record, user).get_holdings()
    return next((holding.sentences for holding in holdings if holding.involvement.code == code), [])


def get_told(record, user, code):
    story = Story(record, user)
    return [entry.sentence for entry in story.get_entries(e for e in story.get_events() if e.code == code)]


def add_post(person, organisation, **fields):
    fields.setdefault("start_on", today() + LAST_YEAR)
    return begin_affiliation(person=person, organisation=organisation, **fields)


def test_telephone_and_addresses_are_read_on_the_record_itself(administrator, django_assert_num_queries):
    created = create_person(email="anne@chu.invalid", phone="05 61 00 00 01")
    PersonEmail.objects.create(person=created, address="autre@chu.invalid", source="Mon espace")
    story = Story(Person.objects.prefetch_related("emails").get(pk=created.pk), administrator)
    with django_assert_num_queries(0):
        phone, preferred, other = story.involvements["contact_details"].summarise([], story.reading)
    assert 'href="tel:' in phone
    assert 'href="mailto:anne@chu.invalid"' in preferred
    assert strip_tags(other) == "autre@chu.invalid (non vérifiée)"


def test_nobody_is_called_after_a_departure(administrator):
    person = create_person(email="anne@chu.invalid", phone="05 61 00 00 01", departed_on=today())
    assert Story(person, administrator).get_lines()[Line.CALL] == []


def test_hospital_lists_the_posts_of_its_sites_with_ways_to_call(administrator, create_staff_user):
    hospital = OrganisationFactory()
    site = OrganisationFactory(kind="site", parent=hospital, display_name="Site nord")
    anne = create_person(
        first_name="Anne", last_name="Abel", email="anne@chu.invalid", phone="05 61 00 00 01"
    )
    add_post(anne, site, function="Oncologue")
    add_post(create_person(last_name="Bientôt"), hospital, start_on=today() + timedelta(days=9))
    add_post(create_person(last_name="Parti"), hospital, end_on=today() - timedelta(days=9))
    current, coming = get_held(hospital, administrator, "post")
    assert strip_tags(current.text) == "Poste : Anne Abel, Oncologue – Site nord"
    assert 'href="tel:' in current.details[0]
    assert 'href="mailto:anne@chu.invalid"' in current.details[0]
    assert coming.details[0].startswith("À partir du")
    last_told = get_told(hospital, administrator, "post")[0]
    assert strip_tags(last_told.text) == "Fin de poste : Dominique Parti"
    assert "post" not in Story(hospital, create_staff_user(Role.COMMUNICATION_OFFICER)).involvements


def test_large_hospital_lists_its_first_posts_and_leads_to_the_others(administrator):
    hospital = OrganisationFactory()
    people = Person.objects.bulk_create(Person(last_name=f"N{number}") for number in range(53))
    Affiliation.objects.bulk_create(Affiliation(person=person, organisation=hospital) for person in people)
    holdings = Story(hospital, administrator).get_holdings()
    (posts,) = [holding for holding in holdings if holding.involvement.code == "post"]
    assert (len(posts.sentences), posts.unlisted_count) == (50, 3)
    works_there = Condition("organisation", {"organisation": [str(hospital.pk)]})
    assert posts.actions[0].url == build_list_url("person", works_there)


def test_post_offers_the_actions_that_its_state_and_the_role_allow(administrator, create_staff_user):
    person = create_person()
    hospital = OrganisationFactory()
    add_post(person, hospital, function="A")
    second = add_post(person, hospital, function="B")
    add_post(person, hospital, function="C", end_on=today() + timedelta(days=9))
    posts = get_held(person, administrator, "post")
    assert [len(post.actions) for post in posts] == [2, 3, 0]
    assert [action.url.partition("?")[2] for action in posts[1].actions] == [
        f"evenement={EventKind.FUNCTION}&post={second.pk}",
        f"poste={second.pk}",
        f"evenement={EventKind.POST_END}&post={second.pk}",
    ]
    assert not any(
        post.actions for post in get_held(person, create_staff_user(Role.TRAINING_MANAGER), "post")
    )
    person.departed_on = today()
    assert not any(post.actions for post in get_held(person, administrator, "post"))


def test_only_the_latest_answer_of_each_purpose_is_held(administrator):
    person = create_person()
    for purpose, given in [("image", True), ("surveys", True), ("image", False)]:
        record_consent(person=person, purpose=purpose, given=given, source="paper")
    held = get_held(person, administrator, "consent")
    assert [sentence.text.split()[1] for sentence in held] == ["refusé", "donné"]
    assert [len(sentence.actions) for sentence in get_told(person, administrator, "consent")] == [1, 1, 0]


def test_declaration_tells_its_dates_and_never_its_content(administrator, create_staff_user):
    person = create_person()
    for days in (400, 30, 0):
        on = today() - timedelta(days=days)
        declare_interests(person=person, nothing_to_declare=True, source="paper", on=on)
    told = get_told(person, administrator, "interest_declaration")
    assert [strip_tags(sentence.status) for sentence in told] == ["En cours", "Remplacée", "Expirée"]
    assert "aucun" not in repr(told).lower()
    assert not any(sentence.actions for sentence in told)
    (held,) = get_held(person, create_staff_user(Role.GOVERNANCE_SECRETARY), "interest_declaration")
    assert [action.label for action in held.actions] == ["Consulter"]
    assert get_told(person, create_staff_user(Role.TRAINING_MANAGER), "interest_declaration") == []


@pytest.mark.parametrize(
    ("published", "to_confirm", "count"), [(True, "", 1), (False, "", 0), (True, "identity", 0)]
)
def test_public_profile_is_held_only_while_the_site_shows_it(administrator, published, to_confirm, count):
    person = create_person(to_confirm=to_confirm)
    set_public_profile(person=person, user=None, published=published)
    assert len(get_held(person, administrator, "public_profile")) == count
