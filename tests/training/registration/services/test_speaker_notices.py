"""Whoever was told of a session's date hears of its move or its cancellation, in the terms they know."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone

from cms.core.dated import today
from cms.core.french import french_date
from tests.effects import record_effects
from tests.training.factories import create_course, create_session, create_trainer
from tests.training.registration.helpers import OFFICE, register_people
from tests.training.rows import (
    HERSELF,
    announce_to_orders,
    create_claim,
    create_line,
    create_nurse,
    create_order,
    create_seat,
    issue_for,
    pay_by_card,
    reload,
    update,
)
from training.catalogue.backoffice.sessions import CancelSessionView
from training.catalogue.models import CourseTrainer
from training.catalogue.services import cancel_session, update_session_dates
from training.registration.services import changes, speaker_notices, speakers

SPEAKER = "intervenante@exemple.invalid"


def name_day(days):
    return french_date(today() + timedelta(days=days), "j F Y")


def read(message):
    return " ".join(message.text.split())


def move(session, days=58):
    session.slots.update(day=today() + timedelta(days=days))
    return update_session_dates(session)


def announce():
    with record_effects() as effects:
        changes.notify_all_session_changes(timezone.now() + timedelta(hours=1))
    return effects


def cancel(session):
    with record_effects() as effects:
        cancel_session(session=session, reason="Grève.")
    return effects


def test_speaker_without_a_seat_hears_once_of_a_move_then_of_the_cancellation(event):
    assert announce().emails == []
    move(event)
    [message] = announce().messages
    assert message.address == SPEAKER
    assert name_day(58) in read(message).partition("au lieu de")[0]
    assert name_day(30) in read(message).partition("au lieu de")[2]
    assert speaker_notices.notify_speakers_of_changes(session=event) == 0
    [message] = cancel(event).messages
    assert (message.kind, name_day(58) in read(message)) == ("registration.speaker", True)


def test_cancellation_after_an_untold_move_names_the_first_date_to_everybody_once(event):
    with record_effects():
        register_people(update(event, capacity=1), create_nurse("Aubry"), create_nurse("Brun"))
    create_line(create_order(event), "Caron", "waiting")
    announce_to_orders(event)
    move(event)
    messages = [message for message in cancel(event).messages if "caron" not in message.address]
    addresses = sorted(message.address for message in messages)
    assert addresses == ["aubry@chu.invalid", "brun@chu.invalid", OFFICE, SPEAKER]
    for message in messages:
        assert (name_day(30) in read(message), name_day(58) in read(message)) == (True, False)
    [invitation] = [message.invitation for message in messages if message.invitation]
    assert invitation["starts_at"].startswith(str(today() + timedelta(days=30)))


def test_seat_offered_after_an_untold_move_gives_both_dates(event):
    with record_effects():
        register_people(update(event, capacity=1), create_nurse("Aubry"), create_nurse("Brun"))
    with record_effects() as effects:
        move(update(event, capacity=2))
    [offer] = effects.messages
    assert name_day(30) in read(offer)
    assert name_day(58) in read(offer)


@pytest.mark.parametrize("capacity", ["participant", "orderer"])
def test_speaker_who_is_told_in_another_capacity_gets_one_email(event, capacity):
    with record_effects():
        if capacity == "participant":
            speakers.register_speakers(session=event)
        else:
            create_line(create_order(event, SPEAKER), "Aubry")
            announce_to_orders(event)
    move(event)
    for effects in (announce(), cancel(event)):
        assert [address for _, address in effects.emails].count(SPEAKER) == 1


def test_author_of_an_order_that_only_has_a_claim_or_a_late_cancellation_is_told(event):
    create_claim(create_order(event), create_seat(event, "Aubry"))
    late = {"payer": "employer", "is_cancelled_late": True}
    create_line(create_order(event, "rh@lac.invalid"), "Brun", "cancelled", fee=late)
    announce_to_orders(event)
    told = {address for kind, address in cancel(event).emails if kind == "registration.order_changed"}
    assert told == {OFFICE, "rh@lac.invalid"}


def test_speaker_of_other_half_days_is_not_told(event):
    lead = event.course.team.get().trainer
    guest = CourseTrainer.objects.create(
        course=event.course, trainer=create_trainer(email="roux@chu.invalid")
    )
    for slot in event.slots.all():
        slot.trainers = [guest.trainer]
        slot.save()
    speaker_notices.note_team(reload(event))
    assert speaker_notices.get_heard(reload(event), lead) == {}
    move(event)
    assert announce().emails == [("registration.speaker", "roux@chu.invalid")]


def test_speakers_of_a_draft_are_left_to_staff(db):
    session = move(create_session(create_course("Brouillon")))
    view = CancelSessionView()
    view.object = session
    assert any("à prévenir vous-même" in sentence for sentence in view.get_consequences())
    assert announce().emails == cancel(session).emails == []


def test_cancellation_screen_names_speakers_credit_notes_and_refunds(event, takes_cards):
    pay_by_card(create_seat(event, "Aubry", fee=HERSELF))
    issue_for(create_seat(event, "Brun", fee=HERSELF))
    view = CancelSessionView()
    view.object = reload(event)
    text = " ".join(view.get_consequences()).replace("\xa0", " ")
    assert f"Intervenants prévenus par e-mail : {event.course.team.get().trainer}." in text
    assert "200,00 € d’avoirs, dont 100,00 € à rembourser" in text
    assert text.count("Un avoir de 100,00 €") == 2


def test_speakers_of_a_stored_session_know_its_dates_after_the_upgrade(event):
    migration = import_module("training.catalogue.migrations.0011_fill_announced_to_speakers")
    update(event, announced_to_speakers={})
    migration.fill_announced_to_speakers(apps, None)
    assert speaker_notices.get_unnotified_speakers(reload(event)) == {}
    move(event)
    assert announce().emails == [("registration.speaker", SPEAKER)]
