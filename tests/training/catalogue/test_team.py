"""A speaker who is replaced leaves the page, the programme and the door list at once."""

from datetime import time
from decimal import Decimal

import pytest
from django.urls import reverse

from association.involvements.events import EventKind
from association.life_events.services import Choice
from association.life_events.undoing import cancel_event
from tests import factories
from tests.association.life_events.helpers import enter_event
from tests.cms.forms.helpers import read_form
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import get_counts, move_to_past, run_notifications_inline
from tests.training.rows import create_nurse, create_option, create_seat, mark, reload, update, update_fee
from training.catalogue.models import CourseTrainer, ProgrammeItem
from training.catalogue.services import retire_trainer
from training.catalogue.speaker_names import SpeakerName, replace_mentions
from training.catalogue.team import follow_team, replace_speaker
from training.charter.announced_team import get_announced_team
from training.charter.services import approval, interests
from training.registration.services import speakers
from training.registration.services.attendance_sheet_link import get_session_trainers


@pytest.fixture(autouse=True)
def _tasks_run_at_once(monkeypatch):
    run_notifications_inline(monkeypatch)


@shared_fixture
def session(site):
    """A sponsored event at 100 €, at which Paul Roux gives a talk."""
    course = training_factories.create_course("Soirée", team=False, kind="event", price=Decimal(100))
    trainer = training_factories.create_trainer(first_name="Paul", last_name="Roux", email="roux@chu.invalid")
    CourseTrainer.objects.create(course=course, trainer=trainer)
    ProgrammeItem.objects.create(course=course, start=time(9), title="Ouverture", speakers="Dr P. Roux")
    session = training_factories.create_session(course, capacity=1)
    follow_team(course=course)
    training_factories.publish_with_charter(course, payers=[training_factories.create_funder()])
    return reload(session)


@pytest.fixture
def roux(session):
    return session.course.team.get().trainer.person


def seat_speakers(session):
    with record_effects():
        speakers.register_speakers(session=session)
    return session.registrations.get()


def get_team(session):
    course = reload(session.course)
    team = get_announced_team(course, course.charters.get(state="published").content)
    return [(member["name"], member.get("is_awaited"), member.get("has_answered")) for member in team.members]


def test_newcomer_takes_the_page_the_programme_and_the_seat_before_any_signature(session, roux):
    seat = seat_speakers(session)
    waiting = create_seat(session, "Aubry", "waiting")
    workshop = create_option(session, "Atelier", speakers="Mme Blanc et Paul Roux (CHU, Toulouse)")
    signed = session.course.charters.get().content
    newcomer = create_nurse("Brun")
    with record_effects() as effects:
        replace_speaker(course=session.course, person=roux, successor=newcomer)
    assert get_team(session) == [("Anne Brun", True, False)]
    assert session.course.charters.get(state="published").content == signed
    assert ProgrammeItem.objects.get().speakers == "Anne Brun"
    assert reload(workshop).speakers == "Mme Blanc et Anne Brun"
    new_seat = newcomer.registrations.get()
    assert (reload(seat).state, new_seat.seat, new_seat.agreed_price) == ("cancelled", 1, 0)
    assert (reload(waiting).state, get_counts(session)) == ("waiting", (1, 0, 1))
    assert effects.emails == [
        ("charter.interests", "brun@chu.invalid"),
        ("registration.confirmed", "brun@chu.invalid"),
        ("registration.speaker_left", "roux@chu.invalid"),
    ]
    interests.answer_by_link(interest=newcomer.programme_interests.get(), nothing_to_declare=True)
    assert get_team(session) == [("Anne Brun", True, True)]
    charter = training_factories.read_and_sign(training_factories.complete_next_charter(session.course))
    with record_effects() as effects:
        approval.publish(charter=charter, notify=True)
    assert get_team(session) == [("Anne Brun", None, None)]
    assert not any("Anne Brun rejoint" in row.text for row in effects.messages if "brun" in row.address)
    assert "roux@chu.invalid" not in dict(effects.emails).values()


@pytest.mark.parametrize("reason", ["paid", "checked in"])
def test_former_speaker_keeps_a_seat_that_is_his_own_and_is_told_so(session, roux, reason):
    seat = seat_speakers(session)
    if reason == "paid":
        update_fee(seat, price=20)
    else:
        mark(seat, session.slots.first())
    with record_effects() as effects:
        replace_speaker(course=session.course, person=roux)
    assert (reload(seat).state, get_team(session)) == ("confirmed", [])
    assert effects.emails == [("registration.speaker", "roux@chu.invalid")]
    assert "Votre inscription est maintenue" in effects.messages[0].text


def test_newcomer_gets_no_seat_if_the_speakers_had_none_and_the_past_keeps_its_trainers(session, roux):
    past = move_to_past(training_factories.create_session(session.course))
    trainer = training_factories.create_trainer(email="brun@chu.invalid")
    session.course.team.update(trainer=trainer)
    with record_effects() as effects:
        follow_team(course=session.course)
        follow_team(course=session.course)
    assert not session.registrations.exists()
    assert (get_session_trainers(reload(past)), get_session_trainers(reload(session))) == (
        {roux},
        {trainer.person},
    )
    assert effects.emails == [
        ("charter.interests", "brun@chu.invalid"),
        ("registration.speaker", "roux@chu.invalid"),
    ]


def test_retired_trainer_is_no_longer_offered(roux):
    with record_effects() as effects:
        retire_trainer(trainer=roux.trainer)
    assert (reload(roux.trainer).in_use, effects.actions, effects.emails) == (False, ["wagtail.edit"], [])


def test_renamed_speaker_stays_as_signed(session, roux):
    update(roux, last_name="Roux-Blanc")
    assert get_team(session) == [("Paul Roux", None, None)]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Pr Roux, Dr Blanc", "Dr Blanc"),
        ("Dr Blanc ; Paul ROUX, oncologue ; Mme Noir", "Dr Blanc ; Mme Noir"),
        ("Dr Jean Roux", "Dr Jean Roux"),
        ("Équipe du Dr Roux", "Équipe du Dr Roux"),
        ("", ""),
    ],
)
def test_only_a_sure_mention_leaves_the_programme(text, expected):
    assert replace_mentions(text, SpeakerName.parse("Paul", "Roux"), titles="Oncologue, CHU") == expected


def test_mention_that_fits_a_namesake_of_the_team_stays():
    others = [SpeakerName.parse("Jean", "Roux")]
    assert replace_mentions("Dr Roux", SpeakerName.parse("Paul", "Roux"), others=others) == "Dr Roux"


def test_death_withdraws_the_speaker_once_for_the_course_and_is_undone(session, roux):
    training_factories.create_session(session.course, days=60)
    seat = seat_speakers(session)
    manager = factories.UserFactory(is_superuser=True)
    with record_effects() as effects:
        event = enter_event(EventKind.DEATH, roux, user=manager)
    assert event.steps.filter(involvement="talk").count() == 1
    assert (get_team(session), reload(seat).state, reload(roux.trainer).in_use) == ([], "cancelled", False)
    assert (ProgrammeItem.objects.get().speakers, effects.emails) == ("", [])
    assert cancel_event(event=event, user=manager) == []
    assert (get_team(session), reload(seat).state) == ([("Paul Roux", None, None)], "confirmed")
    assert (ProgrammeItem.objects.get().speakers, reload(roux.trainer).in_use) == ("Dr P. Roux", True)
    assert session.course.charters.count() == 1


def test_talk_that_passed_is_not_taken_back_once_the_amendment_is_signed(session, roux):
    manager = factories.UserFactory(is_superuser=True)
    choice = Choice("pass", create_nurse("Brun"))
    event = enter_event(EventKind.RETIREMENT, roux, user=manager, choose={"talk": choice})
    training_factories.declare_team_interests(session.course.charters.get(version=2))
    training_factories.publish_next_charter(session.course)
    [step] = cancel_event(event=event, user=manager)
    assert "Remettez la personne" in step.refusal


def test_form_of_the_event_replaces_a_speaker_on_its_public_page(client, site, session):
    trainer = training_factories.create_trainer(first_name="Anne", last_name="Brun", email="brun@chu.invalid")
    client.force_login(factories.UserFactory(is_superuser=True))
    url = reverse("course:edit_event", args=[session.course_id])
    page = f"{site.catalogue.url}{session.course.slug}/"
    assert "Roux" in client.get(page).text
    response = client.post(url, read_form(client.get(url)) | {"speakers": [trainer.pk]})
    assert "Désormais sans intervenant : « Ouverture »" in client.get(response.url).text
    client.logout()
    text = client.get(page).text
    assert "Roux" not in text
    assert text.count("Anne Brun") == 1
    assert "Déclaration de liens d’intérêts attendue" in text
    assert "Les intervenants ont changé depuis la signature" in text


def test_full_form_names_the_rows_left_without_a_speaker(client, session):
    trainer = training_factories.create_trainer(first_name="Anne", last_name="Brun", email="brun@chu.invalid")
    client.force_login(factories.UserFactory(is_superuser=True))
    url = reverse("course:edit", args=[session.course_id], query={"complet": 1})
    response = client.post(url, read_form(client.get(url)) | {"team-0-trainer": trainer.pk}, follow=True)
    assert ProgrammeItem.objects.get().speakers == ""
    assert "Désormais sans intervenant : « Ouverture »" in response.text
