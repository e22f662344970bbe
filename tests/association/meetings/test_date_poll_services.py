"""The services of date polls."""

import pytest

from association.meetings import date_polls
from association.meetings.models import DatePoll, DatePollInvitee
from association.meetings.schedule import Slot, format_meeting_time
from association.meetings.tasks import delete_expired_polls
from cms.privacy.table_policies import get_table_policies
from tests.association.governance.meetings.scenes import (
    create_body,
    create_person,
    create_seat,
    flatten,
    get_address,
    get_times,
    refusal,
    reload,
)
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture


def get_slot(in_days):
    return Slot(**get_times(in_days))


FIRST, SECOND, THIRD = map(get_slot, (40, 41, 50))


def emails_to(*names):
    return [("meetings.date_poll", get_address(name)) for name in names]


@shared_fixture
def owner():
    """A body that asks Albi, Brive and Muet, who has no address, about two dates."""
    body = create_body()
    people = [create_person("Albi"), create_person("Brive"), create_person("Muet", has_email=False)]
    for person in people:
        create_seat(body, person)
    date_polls.open_poll(owner=body, title="Conseil", slots=[SECOND, FIRST], people=people)
    return reload(body)


def answer(name, answers):
    invitee = DatePollInvitee.objects.get(person__last_name=name)
    date_polls.record_answer(invitee=invitee, answers={slot.key: value for slot, value in answers.items()})
    return invitee.person


def test_a_poll_is_sent_once_to_each_person_who_has_an_address(db):
    body = create_body()
    person = create_person("Albi")
    create_seat(body, person)
    poll = {"owner": body, "title": "Conseil", "slots": [SECOND, FIRST, FIRST]}

    with record_effects() as effects:
        date_polls.open_poll(**poll, people=[person, person, create_person("Muet", has_email=False)])

    saved = reload(body).date_poll
    assert (saved.slots, saved.expires_at, saved.invitees.count()) == ([FIRST, SECOND], SECOND.starts_at, 2)
    assert (effects.actions, effects.emails) == (["meetings.open_poll"], emails_to("Albi"))
    with refusal("déjà en cours"):
        date_polls.open_poll(**poll, people=[person])


@pytest.mark.parametrize(
    ("slots", "words"),
    [
        ([FIRST, FIRST], "deux dates"),
        ([FIRST, get_slot(-1)], "déjà passée"),
        ([FIRST, SECOND], "aucun membre"),
    ],
)
def test_a_poll_needs_two_dates_to_come_and_somebody_to_ask(db, slots, words):
    with refusal(words):
        date_polls.open_poll(owner=create_body(), title="Conseil", slots=slots, people=[])


def test_results_follow_the_last_answer_for_each_date(owner):
    answer("Albi", {FIRST: "no", SECOND: "if_needed"})
    albi = answer("Albi", {FIRST: "yes", SECOND: ""})
    brive = answer("Brive", {FIRST: "no", SECOND: "no"})
    silent = answer("Muet", {FIRST: "no"})

    results = date_polls.get_results(owner.date_poll)

    assert [(day.available, day.if_needed) for day in results.dates] == [([albi], []), ([], [albi])]
    assert (results.unavailable, results.unanswered) == ([brive], [silent])


def test_who_has_not_answered_for_every_date_is_reminded_once_a_day(owner):
    answer("Albi", {FIRST: "yes", SECOND: "no"})
    answer("Brive", {FIRST: "yes"})

    with record_effects() as effects:
        date_polls.remind(owner=owner)

    assert effects.emails == emails_to("Brive")
    with refusal("déjà été envoyée"):
        date_polls.remind(owner=owner)


def test_an_added_date_is_put_to_those_who_never_answered_for_it(owner):
    answer("Albi", {FIRST: "no"})

    with record_effects() as effects:
        date_polls.withdraw_date(owner=owner, key=FIRST.key)
        date_polls.add_dates(owner=owner, slots=[FIRST, SECOND])
    with record_effects() as later:
        date_polls.add_dates(owner=owner, slots=[THIRD])

    poll = reload(owner).date_poll
    assert (poll.slots, poll.expires_at) == ([FIRST, SECOND, THIRD], THIRD.starts_at)
    assert (effects.actions, effects.emails) == (["meetings.change_poll"] * 2, emails_to("Brive"))
    assert later.emails == emails_to("Albi", "Brive")
    assert "nouvelle date" in later.messages[0].subject


def test_a_poll_keeps_between_one_and_twenty_distinct_dates_to_come(owner):
    too_many = [get_slot(days) for days in range(1, 20)]
    for slots, words in [
        ([FIRST], "déjà proposées"),
        ([get_slot(-1)], "déjà passée"),
        (too_many, "entre 1 et 20"),
    ]:
        with refusal(words):
            date_polls.add_dates(owner=owner, slots=slots)

    date_polls.withdraw_date(owner=owner, key=FIRST.key)
    with refusal("entre 1 et 20"):
        date_polls.withdraw_date(owner=owner, key=SECOND.key)
    date_polls.add_dates(owner=owner, slots=too_many)

    assert len(reload(owner).date_poll.slots) == 20


def test_closing_deletes_the_poll_and_ends_its_links(owner):
    token = date_polls.DatePollLink(DatePollInvitee.objects.first()).token
    assert date_polls.DatePollLink.load(token)

    with record_effects() as effects:
        date_polls.close_poll(owner=owner)

    assert not DatePoll.objects.exists()
    assert date_polls.DatePollLink.load(token) is None
    assert (effects.actions, effects.emails) == (["meetings.close_poll"], [])
    for body in (owner, reload(owner)):
        with refusal("est clos"):
            date_polls.close_poll(owner=body)


def test_a_poll_is_deleted_after_its_last_date(owner, time_machine):
    for moment, remaining in ((SECOND.starts_at, 1), (SECOND.ends_at, 0)):
        time_machine.move_to(moment, tick=False)
        delete_expired_polls()
        assert DatePoll.objects.count() == remaining


def test_the_export_of_a_person_gives_the_dates_that_they_answered_for(owner):
    person = answer("Albi", {SECOND: "if_needed"})
    (policy,) = (row for row in get_table_policies() if row.model == "meetings.DatePollInvitee")

    text = policy.export_columns["Réponses"](DatePollInvitee.objects.get(person=person))

    assert flatten(text) == flatten(f"{format_meeting_time(SECOND)} : Si besoin")


def test_withdrawn_date_is_announced_to_those_who_keep_it_free(owner):
    answer("Albi", {FIRST: "if_needed"})
    answer("Brive", {FIRST: "no", SECOND: "yes"})
    with record_effects() as effects:
        date_polls.withdraw_date(owner=owner, key=FIRST.key)
    assert (effects.actions, effects.emails) == (["meetings.change_poll"], emails_to("Albi"))
    assert flatten(format_meeting_time(FIRST)) in flatten(effects.messages[0].text)
    assert DatePollInvitee.objects.get(person__last_name="Albi").answers == {}


def test_cancelled_poll_is_announced_to_all_who_were_asked(owner):
    with record_effects() as effects:
        date_polls.cancel_poll(owner=owner)
    assert not DatePoll.objects.exists()
    assert (effects.actions, effects.emails) == (["meetings.close_poll"], emails_to("Albi", "Brive"))
