"""The services of date polls."""

from datetime import timedelta
from types import SimpleNamespace

import pytest

from association.governance.models import Mandate
from association.groups.services.date_polls import plan_polled_meeting
from association.meetings import date_polls
from association.meetings.merging import merge_invitees
from association.meetings.models import DatePoll, DatePollInvitee
from association.meetings.request_kinds import DatePollLink
from association.meetings.schedule import Slot, choose_deadline, format_meeting_time
from association.meetings.tasks import delete_expired_polls
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.modules import Module
from cms.privacy.table_policies import get_table_policies
from cms.requests.backoffice.section import count_statuses
from cms.requests.kinds import get_kind
from cms.requests.sending import get_owed_answers, send_due_emails
from cms.requests.services import ask, record_answer
from tests import factories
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
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture


def get_slot(in_days):
    return Slot(**get_times(in_days))


KIND = get_kind(DatePollInvitee)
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
    date_polls.open_poll(owner=body, title="Conseil", slots=[SECOND, FIRST])
    return reload(body)


def answer(name, answers):
    invitee = DatePollInvitee.objects.get(person__last_name=name)
    record_answer(request=invitee, values={slot.key: value for slot, value in answers.items()})
    return invitee.person


def test_a_poll_has_a_deadline_which_newcomers_share_and_reminds_by_itself(owner):
    poll = owner.date_poll
    advance_clock(timedelta(days=1))
    create_seat(owner, create_person("Cahors"))
    ask(kind=KIND, campaign=poll)
    assert {row.due_on for row in poll.invitees.all()} == {today() + timedelta(days=6)}
    answer("Albi", {FIRST: "yes", SECOND: "no"})
    advance_clock(timedelta(days=5))
    with record_effects() as effects:
        send_due_emails()
    assert effects.emails == [("requests.reminder", get_address(name)) for name in ("Brive", "Cahors")]


@pytest.mark.parametrize(("needed_in", "due_in"), [(40, 7), (4, 3), (0, 0)])
def test_default_deadline_is_in_a_week_or_on_the_eve(needed_in, due_in):
    assert choose_deadline(today() + timedelta(days=needed_in)) == today() + timedelta(days=due_in)


def test_a_poll_is_sent_once_to_each_person_who_has_an_address(db):
    body = create_body()
    person = create_person("Albi")
    for holder in (person, create_person("Muet", has_email=False)):
        create_seat(body, holder)
    poll = {"owner": body, "title": "Conseil", "slots": [SECOND, FIRST, FIRST]}

    with record_effects() as effects:
        date_polls.open_poll(**poll)

    saved = reload(body).date_poll
    assert (saved.slots, saved.expires_at, saved.invitees.count()) == ([FIRST, SECOND], SECOND.starts_at, 2)
    assert (effects.actions, effects.emails) == (["meetings.open_poll", "requests.ask"], emails_to("Albi"))
    with refusal("déjà en cours"):
        date_polls.open_poll(**poll)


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
        date_polls.open_poll(owner=create_body(), title="Conseil", slots=slots)


def test_results_follow_the_last_answer_for_each_date(owner):
    answer("Albi", {FIRST: "no", SECOND: "if_needed"})
    albi = answer("Albi", {FIRST: "yes", SECOND: ""})
    brive = answer("Brive", {FIRST: "no", SECOND: "no"})
    silent = answer("Muet", {FIRST: "no"})

    results = date_polls.get_results(owner.date_poll)

    assert [(day.available, day.if_needed) for day in results.dates] == [(1, 0), (0, 1)]
    assert results.rows == [(albi, ["yes", "if_needed"]), (brive, ["no", "no"]), (silent, ["no", None])]


def get_awaited_names():
    return [row.person.last_name for row in KIND.get_awaited()]


def test_an_answer_is_awaited_until_it_covers_every_date(owner):
    answer("Albi", {FIRST: "yes", SECOND: "no"})
    answer("Brive", {FIRST: "yes"})
    assert get_awaited_names() == ["Brive", "Muet"]

    date_polls.withdraw_date(owner=owner, key=SECOND.key)
    assert get_awaited_names() == ["Muet"]

    date_polls.add_dates(owner=owner, slots=[SECOND])
    assert get_awaited_names() == ["Brive", "Muet"]


def test_who_has_left_loses_their_link_and_no_longer_counts(owner):
    albi = answer("Albi", {FIRST: "yes", SECOND: "yes"})
    tokens = [DatePollLink(row).token for row in DatePollInvitee.objects.all()]

    Mandate.objects.filter(person=albi).update(end_on=today())
    Mandate.objects.filter(person__last_name="Brive").delete()

    assert [bool(DatePollLink.load(token)) for token in tokens] == [False, False, True]
    assert [day.available for day in date_polls.get_results(owner.date_poll).dates] == [0, 0]
    assert count_statuses(KIND, owner.date_poll) == {"awaited": 1, "withdrawn": 2}


def test_a_poll_follows_the_permission_and_the_module_of_its_owner(owner, create_staff_user, disable_modules):
    person = DatePollInvitee.objects.first().person
    group = factories.create_group_role(factories.create_working_group(), person).group
    date_polls.open_poll(owner=group, title="Bilan", slots=[FIRST, SECOND])
    roles = (Role.GOVERNANCE_SECRETARY, Role.MEMBERSHIP_ADMINISTRATOR, Role.TRAINING_MANAGER)

    seen = [[poll.owner for poll in KIND.get_campaigns(create_staff_user(role))] for role in roles]
    disable_modules(Module.GOVERNANCE)

    assert seen == [[owner], [group], []]
    assert [owed.request.poll.owner for owed in get_owed_answers(person)] == [group]


def test_a_merge_keeps_the_only_answer_of_two_invitees(owner):
    brive = answer("Brive", {FIRST: "yes", SECOND: "no"})
    albi = DatePollInvitee.objects.get(person__last_name="Albi")
    sides = SimpleNamespace(survivor_rows=[albi], absorbed_rows=DatePollInvitee.objects.filter(person=brive))

    dropped, changed = merge_invitees(sides)

    assert (dropped.into, changed.row, changed.changes["answers"]) == (albi, albi, dropped.row.answers)


def test_an_added_date_is_put_to_those_who_never_answered_for_it(owner):
    answer("Albi", {FIRST: "no"})

    with record_effects() as effects:
        date_polls.withdraw_date(owner=owner, key=FIRST.key)
        date_polls.add_dates(owner=owner, slots=[FIRST, SECOND])
    with record_effects() as later:
        date_polls.add_dates(owner=owner, slots=[THIRD])

    poll = reload(owner).date_poll
    assert (poll.slots, poll.expires_at) == ([FIRST, SECOND, THIRD], THIRD.starts_at)
    assert (effects.actions, effects.emails) == (
        ["meetings.change_poll"] * 2 + ["requests.ask"],
        emails_to("Brive"),
    )
    assert later.emails == emails_to("Albi", "Brive")
    assert "nouvelles dates" in later.messages[0].subject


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


def test_the_chosen_date_becomes_a_meeting_and_ends_the_poll_and_its_links(db):
    group = factories.create_working_group()
    factories.create_group_role(group, create_person("Albi"))
    date_polls.open_poll(owner=group, title="Bilan", slots=[FIRST, SECOND])
    choice = {"owner": reload(group), "plan_meeting": plan_polled_meeting}
    token = DatePollLink(DatePollInvitee.objects.get(poll__title="Bilan")).token
    with refusal("plus proposée"):
        date_polls.choose_date(**choice, key=THIRD.key)

    with record_effects() as effects:
        date_polls.choose_date(**choice, key=SECOND.key)

    meeting = group.meetings.get()
    assert (meeting.title, meeting.starts_at, meeting.mode) == ("Bilan", SECOND.starts_at, "mixed")
    assert (reload(group).date_poll, DatePollLink.load(token)) == (None, None)
    assert (effects.actions, effects.emails) == (["meetings.close_poll", "groups.plan_meeting"], [])
    for stale_or_fresh in (choice["owner"], reload(group)):
        with refusal("est clos"):
            date_polls.cancel_poll(owner=stale_or_fresh)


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
