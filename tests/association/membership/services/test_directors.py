"""Tests of a new director."""

from datetime import date, timedelta

import pytest

from association.involvements.events import EventKind
from association.life_events.services import apply_due_events
from association.life_events.undoing import cancel_event
from association.membership.backoffice.event_forms import DirectorForm
from association.membership.services import directors
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person, PersonEmail
from association.people.services.account_linking import link_by_verified_address
from association.people.services.email_verification import get_sign_in_addresses
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.rows import ago
from tests.association.life_events.helpers import enter_event
from tests.association.membership.rows import SINCE, create_contact, create_membership, create_term, reload
from tests.association.row_factories import create_site
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import create_affiliation
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
DAY = date(2025, 7, 1)
ANNE = "anne@ch.invalid"


@shared_fixture
def member():
    return create_membership(email="Anne@ch.invalid")


@shared_fixture
def hospital(member):
    return member.organisation


@shared_fixture
def director(hospital):
    person = create_term(hospital, ANNE).person
    create_affiliation(person, hospital, function="Directrice générale", main=True)
    return person


def get_posts(person):
    return list(person.affiliations.order_by("pk").values_list("function", "start_on", "end_on"))


def change_director(hospital, successor, predecessor=None, on=DAY, former=None, **details):
    return enter_event(
        EventKind.DIRECTOR,
        hospital,
        successor=successor,
        person=predecessor,
        new_organisation=former,
        on=on,
        details={"function": "Directeur", "becomes_holder": True} | details,
    )


def test_director_is_known_by_the_words_of_the_function():
    functions = (
        "Directrice générale",
        "Direction directeur directrice général générale",
        "Directeur des soins",
        "Général",
        "",
    )
    assert [Affiliation(function=text).is_director for text in functions] == [
        True,
        True,
        False,
        False,
        False,
    ]


def test_possible_predecessors_work_there_or_at_a_site_or_represent_it(hospital):
    expected = {
        create_affiliation(organisation=hospital).person,
        create_affiliation(organisation=create_site(hospital)).person,
        create_term(hospital, kind="deputy").person,
    }
    create_affiliation(organisation=hospital, end_on=ago(0))
    create_affiliation()
    assert set(directors.get_possible_predecessors(hospital)) == expected
    assert directors.get_holder(hospital) is None


def test_director_is_guessed_to_be_the_holder_or_else_the_longest_in_post(hospital, director):
    create_affiliation(organisation=hospital, function="Directeur", start_on=date(2010, 1, 1), end_on=SINCE)
    senior = create_affiliation(organisation=hospital, function="Directeur", start_on=SINCE).person
    assert directors.guess_director(hospital) == director
    director.affiliations.update(function="")
    assert directors.guess_director(hospital) == senior


def test_other_represented_organisations_are_those_of_today(hospital, director):
    other = create_term(factories.OrganisationFactory(), person=director).organisation
    create_term(factories.OrganisationFactory(), person=director, end_on=ago(0))
    assert list(directors.get_other_represented(director, hospital)) == [other]


def test_successor_takes_the_post_the_term_and_the_address_of_the_predecessor(hospital, director):
    successor = factories.create_person(email="luc@ch.invalid")
    create_affiliation(successor, hospital, start_on=DAY)
    create_affiliation(director, hospital, start_on=DAY, function="Gérante")
    colleague = create_affiliation(organisation=hospital)
    for address in (ANNE, "accueil@ch.invalid"):
        create_contact(hospital, role="billing", email=address)
    with record_effects() as effects:
        event = change_director(hospital, successor, director)
    assert get_posts(director) == [("Directrice générale", date(2022, 1, 3), DAY)]
    assert (get_posts(successor), reload(colleague).end_on) == ([("Directeur", DAY, None)], None)
    assert (directors.get_holder(hospital), reload(hospital).email) == (successor, "luc@ch.invalid")
    assert get_contacts(hospital) == {"luc@ch.invalid", "accueil@ch.invalid"}
    assert effects.emails == [("membership.representatives_changed", ANNE)]

    assert cancel_event(event=event, user=None) == []
    assert (hospital.representatives.get().end_on, directors.get_holder(hospital)) == (None, director)
    assert (reload(hospital).email.lower(), get_contacts(hospital)) == (ANNE, {ANNE, "accueil@ch.invalid"})


def get_contacts(hospital):
    return set(reload(hospital).contacts.values_list("email", flat=True))


def test_holder_gets_one_email_when_a_deputy_leaves_and_the_director_replaces_them(hospital):
    create_term(hospital, "titulaire@ch.invalid")
    deputy = create_term(hospital, "suppleant@ch.invalid", kind="deputy").person
    successor = factories.create_person(email="luc@ch.invalid")
    with record_effects() as effects:
        change_director(hospital, successor, deputy)
    assert hospital.representatives.active().get().person == successor
    assert effects.emails == [("membership.representatives_changed", "titulaire@ch.invalid")]


def test_director_who_comes_from_another_member_stops_representing_it(hospital, director):
    former = create_membership().organisation
    successor = create_term(former, "luc@ch.invalid").person
    create_affiliation(successor, former, function="Directeur", main=True)
    change_director(hospital, successor, director, former=former)
    assert successor.representations.active().get().organisation == hospital
    assert successor.affiliations.open().get(main=True).organisation == hospital


def test_successor_without_an_address_leaves_the_desks_without_one_and_ends_the_contacts(hospital, director):
    Organisation.objects.update(email="accueil@ch.invalid")
    create_contact(hospital, role="billing", email=ANNE)
    create_contact(hospital, label="Direction", email=ANNE)
    change_director(hospital, factories.create_person(), director)
    assert list(reload(hospital).contacts.values_list("label", "email")) == [("Direction", "")]
    assert reload(hospital).email == "accueil@ch.invalid"


def test_director_without_a_predecessor_keeps_other_posts_and_the_term_already_held(hospital, director):
    create_affiliation(director)
    change_director(hospital, director)
    assert [function for function, *_ in get_posts(director)] == ["Directrice générale", "", "Directeur"]
    assert hospital.representatives.get().end_on is None


def test_director_may_leave_another_holder_in_place_or_head_an_organisation_that_is_no_member(
    hospital, director
):
    for organisation, holder in ((hospital, director), (factories.OrganisationFactory(), None)):
        change_director(organisation, factories.create_person(), becomes_holder=False)
        assert directors.get_holder(organisation) == holder
        assert organisation.affiliations.filter(function="Directeur").exists()


def test_inherited_mailbox_passes_on_the_day_and_returns_with_an_undo(hospital, director):
    PersonEmail.objects.create(person=director, address="anne@maison.invalid")
    create_contact(hospital, role="billing", email=ANNE)
    successor = factories.create_person(email="luc@ch.invalid")
    event = change_director(hospital, successor, director, on=ago(-1), inherited_email=ANNE)
    assert (reload(successor).preferred_email, reload(director).preferred_email) == ("luc@ch.invalid", ANNE)
    advance_clock(timedelta(days=1))
    apply_due_events()
    assert (reload(successor).preferred_email, director.emails.get().address) == (ANNE, "anne@maison.invalid")
    assert (reload(hospital).email.lower(), get_contacts(hospital)) == (ANNE, {ANNE})
    cancel_event(event=event, user=None)
    assert (successor.emails.get().address, reload(director).preferred_email) == ("luc@ch.invalid", ANNE)


def test_predecessor_whose_only_mailbox_passes_loses_the_account_and_gets_no_email(hospital, director):
    account = factories.UserFactory(email=ANNE)
    Person.objects.filter(pk=director.pk).update(user=account)
    successor = factories.create_person(first_name="Luc", last_name="Neveu")
    with record_effects() as effects:
        change_director(hospital, successor, reload(director), inherited_email=ANNE)
    assert (reload(director).user, reload(account).is_active, effects.emails) == (None, False, [])
    own_account = factories.UserFactory(email=ANNE, first_name="Luc", last_name="Neveu")
    assert link_by_verified_address(user=own_account) == successor


def test_predecessor_keeps_an_account_that_has_another_address(hospital, director):
    account = factories.UserFactory(email=ANNE)
    account.emailaddress_set.create(email="anne@maison.invalid", verified=True)
    Person.objects.filter(pk=director.pk).update(user=account)
    PersonEmail.objects.create(person=director, address="anne@maison.invalid")
    change_director(hospital, factories.create_person(email=ANNE), director)
    director = reload(director)
    assert director.user.is_active and not director.user.has_usable_password()
    assert get_sign_in_addresses(director.user) == {director.preferred_email} == {"anne@maison.invalid"}


def test_mailbox_of_a_staff_account_does_not_pass(hospital, director):
    Person.objects.filter(pk=director.pk).update(user=factories.UserFactory(email=ANNE, is_superuser=True))
    with pytest.raises(BusinessRuleError, match="équipe du réseau"):
        change_director(hospital, factories.create_person(email=ANNE), director)


def test_predecessor_is_another_person_who_is_still_there_and_was_by_that_date(hospital, director):
    other = factories.create_person()
    for successor, predecessor, on, message in (
        (director, director, DAY, "se succéder"),
        (director, other, DAY, "plus de poste"),
        (other, director, date(2021, 1, 1), "commence le 03/01/2022"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            change_director(hospital, successor, predecessor, on=on)


def submit_form(hospital, **typed):
    defaults = {field.name: field.value() for field in DirectorForm(record=hospital, user=None)}
    return DirectorForm(
        {name: value for name, value in defaults.items() if value} | typed, record=hospital, user=None
    )


def test_form_proposes_the_director_and_gives_an_inherited_address_to_nobody_yet(hospital, director):
    form = submit_form(hospital, first_name="Luc", last_name="Neveu", email="Anne@ch.invalid")
    assert form.is_valid(), form.errors
    event = form.build_event()
    assert (event.person, event.successor.last_name, event.successor.preferred_email) == (
        director,
        "Neveu",
        None,
    )
    assert event.details == {"function": "Direction", "becomes_holder": True, "inherited_email": ANNE}


def test_form_asks_whether_a_director_on_file_leaves_their_post(hospital):
    post = create_affiliation(function="Directrice")
    assert list(submit_form(hospital, person=post.person_id).errors) == ["former_employer"]
    for answer, former in ((str(post.organisation_id), post.organisation), ("garde", None)):
        form = submit_form(hospital, person=post.person_id, former_employer=answer)
        assert form.is_valid() and form.build_event().new_organisation == former


@pytest.mark.parametrize(
    ("function", "is_guessed"), [("", True), ("Présidente", True), ("Praticien hospitalier", False)]
)
def test_holder_is_not_guessed_to_be_the_director_with_another_post(hospital, director, function, is_guessed):
    director.affiliations.update(function=function)
    assert directors.guess_director(hospital) == (director if is_guessed else None)


def test_representation_passes_to_the_director_and_one_email_says_so(hospital, director):
    paul = factories.create_person(email="paul@ch.invalid")
    with record_effects() as effects:
        directors.hand_over_representation(
            organisation=hospital, director=paul, predecessor=director, on=DAY, user=None
        )
    terms = hospital.representatives.order_by("pk").values_list("person", "kind", "start_on", "end_on")
    assert list(terms) == [(director.pk, "holder", SINCE, DAY), (paul.pk, "holder", DAY, None)]
    assert (effects.actions, effects.emails) == (
        ["membership.end_representative", "membership.designate"],
        [("membership.representatives_changed", ANNE)],
    )


def test_mailbox_passes_to_its_new_reader_as_their_preferred_address(director):
    paul = factories.create_person(email="paul@ch.invalid")
    with record_effects() as effects:
        directors.pass_mailbox(address=ANNE, former=director, reader=paul, is_preferred=True, user=None)
    assert (reload(director).preferred_email, reload(paul).preferred_email) == (None, ANNE)
    assert effects.actions == ["people.remove_email", "people.add_email", "people.prefer_email"]
    assert effects.emails == [("people.address_changed", "paul@ch.invalid")]
