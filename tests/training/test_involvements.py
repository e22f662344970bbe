"""Tests of what a record tells of registrations, attendance, talks, funding and quality, and to whom."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.involvements.registry import Topic
from association.involvements.story import Story
from association.people.models import Person
from association.people.services.staff import grant_role
from association.questions.question import Condition
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.association.questions.helpers import ask
from tests.factories import OrganisationFactory, create_person
from tests.records import read_held, read_open_line, read_thread
from tests.training import factories
from tests.training.registration.helpers import create_registration
from training.catalogue.models import CourseTrainer, TrainingNeed
from training.charter.models import Funder
from training.charter.services.interests import request_missing_declarations
from training.charter.services.versions import open_version
from training.quality.models import Complaint, PartnerOpinion

pytestmark = pytest.mark.django_db


@pytest.fixture
def manager(create_staff_user):
    return create_staff_user(Role.TRAINING_MANAGER)


@pytest.fixture
def course():
    return factories.create_course("Annonce")


def attend(session, organisation, last_name, *marks):
    """Register somebody, with these successive marks on each half-day."""
    person = create_person(first_name="Anne", last_name=last_name)
    registration = create_registration(session, person=person, organisation=organisation)
    for slot in session.slots.all():
        for present in marks:
            registration.marks.create(slot=slot, present=present)
    return registration


def test_person_has_each_registration_and_the_certificate_in_force(course, manager, create_staff_user):
    person = create_person()
    long_ago = timezone.now() - timedelta(days=90)
    private = {"person": person, "needs": "Fauteuil", "diet": "Sans gluten"}
    for days, state, revoked_at in ((-20, "attended", None), (-10, "absent", long_ago)):
        seat = create_registration(
            factories.create_session(course, days=days), state, asked_at=long_ago, **private
        )
        seat.certificates.create(code=state, content={}, revoked_at=revoked_at)
    coming = factories.create_session(course)
    create_registration(coming, "cancelled", asked_at=long_ago, cancellation_reason="personal", **private)
    create_registration(coming, "waiting", **private)
    told = [sentence.split(" | ")[1:] for sentence in read_thread(person, manager, "registration")]
    assert told == [["En liste d’attente"], ["Absent"], ["Présent", "Certificat (PDF)"], ["Annulée"]]
    assert read_open_line(person, manager) == [f"En liste d’attente : {coming}"]
    assert read_thread(person, create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR), "registration") == []


def test_registration_is_no_longer_open_once_its_session_is_over(course, manager):
    registration = create_registration(factories.create_session(course, days=-2))
    assert read_open_line(registration.person, manager) == []


def test_hospital_has_one_entry_a_session_with_names_only_for_training(course, manager, create_staff_user):
    hospital = OrganisationFactory()
    session = factories.create_session(course, days=-5)
    attend(session, hospital, "Barault", True)
    attend(session, OrganisationFactory(kind="site", parent=hospital), "Costier", False, True)
    attend(session, hospital, "Delmy", True, False)
    attend(session, OrganisationFactory(), "Hugy", True)
    counted = "2 participants à « Annonce »"
    assert read_thread(hospital, create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR), "training") == [counted]
    assert read_thread(hospital, manager, "training") == [f"{counted} | Anne Barault, Anne Costier"]
    assert [event.code for event in Story(hospital, manager).get_events()] == ["training"]
    assert read_thread(hospital, create_staff_user(Role.DIRECTORY_MANAGER), "training") == []


def test_whoever_manages_events_reads_nothing_of_training(course, create_staff_user):
    officer = create_staff_user(Role.COMMUNICATION_OFFICER)
    hospital = OrganisationFactory()
    event = factories.create_course("Congrès", kind="event")
    trainee = attend(factories.create_session(course, days=-5), hospital, "Barault", True).person
    guest = attend(factories.create_session(event, days=-9), hospital, "Costier", True).person
    create_registration(factories.create_session(course), organisation=hospital)
    assert read_thread(hospital, officer, "training") == ["1 participant à « Congrès » | Anne Costier"]
    assert read_held(hospital, officer, "staff_registration") == []
    assert [len(read_thread(person, officer, "registration")) for person in (trainee, guest)] == [0, 1]
    speakers = [each.team.get().trainer.person for each in (course, event)]
    assert [len(read_thread(person, officer, "talk")) for person in speakers] == [0, 1]


def test_hospital_holds_the_coming_registrations_of_its_staff(course, manager):
    hospital = OrganisationFactory()
    session = factories.create_session(course)
    attend(session, hospital, "Barault")
    create_registration(session, "cancelled", organisation=hospital)
    expected = f"Inscription à « Annonce », {session.when} – Anne Barault | Confirmée"
    assert read_held(hospital, manager, "staff_registration") == [expected]


def test_talk_is_given_by_the_named_trainers_or_else_by_those_who_teach(course, manager):
    lead = course.team.get().trainer
    speaker, reviewer = (factories.create_trainer(email=f"{name}@exemple.invalid") for name in "ab")
    CourseTrainer.objects.create(course=course, trainer=speaker)
    CourseTrainer.objects.create(course=course, trainer=reviewer, role="reviewer")
    factories.create_session(course, days=-20)
    factories.create_session(course, days=-15, cancelled_on=today())
    coming = factories.create_session(course)
    for slot in coming.slots.all():
        slot.trainers = [speaker]
        slot.save()
    people = [trainer.person for trainer in (lead, speaker, reviewer)]
    assert [len(read_thread(person, manager, "talk")) for person in people] == [1, 1, 0]
    assert [read_open_line(person, manager) for person in people] == [[], [f"Intervention : {coming}"], []]
    assert "Relit les contenus : Annonce" in read_held(reviewer.person, manager, "trainer")[0]


def test_interests_are_told_once_whatever_the_versions_and_without_their_content(course, manager):
    person = course.team.get().trainer.person
    assert read_thread(person, manager, "programme_interest") == []
    factories.complete_and_sign_charter(course)
    open_version(course=course)
    assert person.programme_interests.exclude(answered_at=None).count() == 2
    assert read_thread(person, manager, "programme_interest") == [
        "Déclaration d’intérêts remise pour « Annonce »"
    ]


def test_list_finds_those_who_were_only_asked_if_it_says_so(course, manager):
    person = course.team.get().trainer.person
    request_missing_declarations(charter=course.charters.get())
    PartnerOpinion.objects.create(session=factories.create_session(course), person=person, due_on=today())
    for code in ("programme_interest", "partner_opinion"):
        assert ask(Person, manager, Condition(code)) == set()
        assert ask(Person, manager, Condition(code, {"answer": ["silent"]})) == {person}


def test_funder_is_the_legal_entity_that_has_its_siren(manager):
    Funder.objects.create(name="Laboratoire", kind="industry", siren="732829320")
    entity = OrganisationFactory(siret="73282932000074")
    assert read_held(entity, manager, "funder") == [
        "Financeur de formations | Entreprise de produits de santé"
    ]
    assert read_held(OrganisationFactory(), manager, "funder") == []


def test_need_complaint_and_opinion_name_the_other_side(course, manager):
    hospital = OrganisationFactory(display_name="CH d’Albi")
    person = create_person(first_name="Anne", last_name="Barault")
    parties = {"person": person, "organisation": hospital}
    TrainingNeed.objects.create(subject="Douleur", **parties)
    complaint = Complaint.objects.create(subject="Salle", **parties)
    Complaint.objects.create(subject="Repas", answer="Pardon", answered_on=today(), **parties)
    session = factories.create_session(course, days=-5)
    PartnerOpinion.objects.create(session=session, organisation=hospital, answered_at=timezone.now(), mark=4)
    assert read_thread(person, manager, "training_need") == [
        "Besoin de formation : Douleur – CH d’Albi | À étudier"
    ]
    assert read_held(hospital, manager, "complaint") == ["Réclamation : Salle – Anne Barault | À traiter"]
    assert read_open_line(hospital, manager) == [
        f"Réclamation, à traiter d’ici le {complaint.due_on:%d/%m/%Y}"
    ]
    assert read_thread(hospital, manager, "partner_opinion") == [
        f"Avis sur une formation : {session} | Réponse reçue | 4 sur 5."
    ]


def test_whoever_counts_trainees_and_manages_events_gets_no_link_to_a_course(course, create_staff_user):
    user = create_staff_user(Role.COMMUNICATION_OFFICER)
    grant_role(user=user, role=Role.MEMBERSHIP_ADMINISTRATOR, by=None)
    hospital = OrganisationFactory()
    attend(factories.create_session(course, days=-5), hospital, "Barault", True)
    story = Story(hospital, user)
    (entry,) = story.get_entries(story.get_events(Topic.TRAINING))
    assert "href" not in entry.sentence.text
