"""Tests of what a record tells of the directories, and to whom."""

from datetime import timedelta

import pytest

from association.involvements.registry import Topic
from association.involvements.story import Story
from association.organisations.models import CancerActivity
from care.models import (
    AssociatedSite,
    CareService,
    DccDeployment,
    DeclaredActivity,
    DirectoryContact,
    ErrorReport,
    RegionalNeed,
)
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.care.factories import create_centre, create_entry, create_facility
from tests.care.trials.factories import create_trial
from tests.factories import create_person
from tests.records import read_actions, read_held, read_open_line, read_thread

pytestmark = pytest.mark.django_db


@pytest.fixture
def manager(create_staff_user):
    return create_staff_user(Role.DIRECTORY_MANAGER)


@pytest.fixture
def hospital():
    return create_facility("CH du Lac", finess="310781406")


def read_titles(record, user, code):
    return [sentence.split(" | ")[0] for sentence in read_held(record, user, code)]


def test_board_is_held_by_its_organiser_its_centre_its_partners_and_its_coordinator(hospital, manager):
    site = create_facility("Site nord", kind="site", parent=hospital)
    centre, partner, doctor = create_centre(), create_facility(), create_person()
    board = create_entry(organisation=site, title="RCP ORL", centre=centre, coordinator=doctor)
    board.co_organisers.add(partner, create_facility())
    assert [
        read_titles(record, manager, "board") for record in (site, hospital, centre, partner, doctor)
    ] == [
        ["RCP ORL"],
        ["RCP ORL – Site nord"],
        ["RCP ORL – Site nord"],
        ["Co-organise RCP ORL – Site nord"],
        ["Coordonne RCP ORL – Site nord"],
    ]


def test_closed_entry_moves_to_the_thread(hospital, manager):
    create_entry(CareService, hospital, title="Diététique", closed_on=today())
    create_entry(CareService, hospital, title="Psychologue", closed_on=today() + timedelta(days=1))
    assert read_titles(hospital, manager, "care_service") == ["Psychologue"]
    assert read_thread(hospital, manager, "closed_entry") == ["Fermeture : Diététique | Offre de soins"]


def test_followers_are_hidden_from_the_directory_manager(manager, create_staff_user):
    person = create_person()
    create_entry().followers.add(person)
    assert read_held(person, manager, "followed_board") == []
    assert len(read_held(person, create_staff_user(Role.NETWORK_ADMINISTRATOR), "followed_board")) == 1


def test_facility_rows_are_shown_to_directory_managers_only(hospital, manager, create_staff_user):
    create_centre(hospital, display_name="3C du Tarn")
    create_entry(AssociatedSite, create_facility("CH des Monts"), partner=hospital)
    activity = CancerActivity.objects.first()
    for year, count in ((2024, 70), (2025, 80)):
        DeclaredActivity.objects.create(organisation=hospital, activity=activity, year=year, count=count)
    DccDeployment.objects.create(organisation=hospital, stage="prevu")
    create_trial("Ouvert", facility=hospital)
    create_trial("Terminé", facility=hospital, status="closed")
    expected = {
        "centre_attachment": ["Rattachement à un 3C – 3C du Tarn"],
        "associated_site": ["A pour site associé : CH des Monts"],
        "declared_activity": [f"{activity} : 80 en 2025".replace("\N{NO-BREAK SPACE}", " ")],
        "dcc_deployment": ["Dossier communicant : prévu"],
        "trial": ["Ouvert"],
    }
    assert {code: read_titles(hospital, manager, code) for code in expected} == expected
    assert (
        not expected.keys() & Story(hospital, create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)).involvements
    )


def test_board_is_added_from_a_facility_that_is_known_by_its_licence_alone(manager, client):
    clinic = create_facility("Clinique du Lac", CancerActivity.objects.first().code, finess=None)
    url = read_actions(clinic, manager, "board")["Ajouter une RCP"]
    client.force_login(manager)
    assert client.get(url).context["form"].initial["organisation"] == clinic
    assert read_actions(create_person(), manager, "board") == {}


def test_only_a_facility_is_offered_rows_and_one_deployment(hospital, manager):
    assert list(read_actions(hospital, manager, "dcc_deployment")) == ["Suivre le déploiement"]
    assert read_actions(create_facility(finess=None), manager, "dcc_deployment") == {}
    DccDeployment.objects.create(organisation=hospital, stage="prevu")
    assert read_actions(hospital, manager, "dcc_deployment") == {}


def test_secretary_who_has_not_started_does_not_read_as_in_office(hospital, manager):
    person = create_person()
    DirectoryContact.objects.create(
        person=person, organisation=hospital, start_on=today() + timedelta(days=9)
    )
    (held,) = read_held(person, manager, "directory_contact")
    assert held.startswith("Secrétaire de RCP – CH du Lac | À partir du")


def test_unanswered_need_and_error_are_open(hospital, manager):
    for title, state in (("Visio", "recue"), ("Salle", "aboutie")):
        RegionalNeed.objects.create(organisation=hospital, topic="visio", title=title, state=state)
    ErrorReport.objects.create(entry=create_entry(organisation=hospital), topic="hours")
    ErrorReport.objects.create(organisation=hospital, topic="contact", answered_on=today())
    assert read_open_line(hospital, manager) == ["Demande : Visio", f"Erreur signalée le {today():%d/%m/%Y}"]
    assert Story(hospital, manager).count_by_topic()[Topic.CARE] == 4


@pytest.mark.both_databases
def test_nobody_holds_a_board_whose_facility_has_closed(hospital, create_staff_user):
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    doctor = create_person()
    create_entry(organisation=hospital, coordinator=doctor).followers.add(doctor)
    hospital.closed_on = today()
    hospital.save()
    assert [read_held(doctor, administrator, code) for code in ("board", "followed_board")] == [[], []]
