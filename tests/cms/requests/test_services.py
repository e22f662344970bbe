"""What the life of a request adds to test_every_kind.py, tried on the texts to read."""

import pytest

from association.merging.services.merging import merge
from association.people.models import Person, PersonEmail
from cms.backoffice.module_effects import get_queued_emails
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.modules import Module
from cms.mail.models import Message, State
from cms.mail.services import queue_email
from cms.requests import rules, sending, services
from cms.requests.backoffice.section import count_statuses
from cms.requests.models import Status
from tests import factories
from tests.clock import advance_clock
from tests.cms.requests.helpers import run_request_tasks
from tests.cms.requests.readings import DAY, KIND, add_reader, get_request, open_round
from tests.effects import record_effects


def run_job(after_days=0):
    advance_clock(after_days * DAY)
    with record_effects() as effects:
        sending.send_due_emails()
    return effects.messages


@pytest.mark.parametrize(("sent", "expected"), [(-9, -3), (-5, -3), (-4, 7), (5, 7), (6, None)])
def test_next_reminder_is_the_first_that_leaves_a_pause(sent, expected):
    day = rules.get_next_reminder([7 * DAY, -3 * DAY], today(), today() + sent * DAY)
    assert day == (expected and today() + expected * DAY)


def test_job_follows_the_schedule_for_the_silent_alone(campaign):
    services.record_answer(request=get_request(campaign, "anne"), values={})
    sent = [[message.address for message in run_job(days)] for days in (4, 1, 1, 6, 7)]
    assert sent == [[], ["luc@chu.invalid"], [], ["luc@chu.invalid"], []]


def test_reminder_that_is_long_overdue_is_dropped(campaign):
    assert run_job(30) == []


def test_one_reminder_lists_all_that_a_person_owes(campaign):
    other = open_round(campaign.group, days=6, version="2")
    services.record_answer(request=get_request(other, "luc"), values={})
    to_anne, to_luc = sorted(run_job(5), key=lambda message: message.address)
    assert [str(other) in message.text for message in (to_anne, to_luc)] == [True, False]
    assert len(set(to_anne.text.split("/lecture/")[1:])) == 2
    assert run_job(1) == []


def test_staff_remind_the_silent_once_a_day(campaign):
    services.record_answer(request=get_request(campaign, "anne"), values={})
    advance_clock(DAY)
    with record_effects() as effects:
        assert services.remind(kind=KIND, campaign=campaign) == 1
        run_request_tasks()
    assert (effects.actions, effects.emails) == (
        ["requests.remind"],
        [("requests.reminder", "luc@chu.invalid")],
    )
    assert get_request(campaign, "luc").next_email_on == campaign.due_on
    with pytest.raises(BusinessRuleError, match="Personne n’est à relancer"):
        services.remind(kind=KIND, campaign=campaign)


def test_only_newcomers_are_asked_and_the_worker_writes_to_a_crowd(campaign, monkeypatch):
    monkeypatch.setattr(sending, "BATCH_SIZE", 1)
    services.withdraw(request=get_request(campaign, "luc"))
    for name in ("zoe", "yann"):
        add_reader(campaign.group, name)
    with record_effects() as effects:
        assert services.ask(kind=KIND, campaign=campaign) == 2
    assert (effects.actions, effects.emails) == (["requests.ask"], [])
    with record_effects() as effects:
        run_request_tasks()
    assert [address for _, address in effects.emails] == ["yann@chu.invalid", "zoe@chu.invalid"]
    with pytest.raises(BusinessRuleError, match="aucun destinataire"):
        services.ask(kind=KIND, campaign=campaign)


def test_person_without_an_address_is_asked_once_they_have_one(campaign):
    person = factories.create_group_role(campaign.group).person
    services.ask(kind=KIND, campaign=campaign)
    assert run_job(1) == []
    PersonEmail.objects.create(person=person, address="zoe@chu.invalid", preferred=True)
    assert [(message.kind, message.address) for message in run_job()] == [
        ("requests.request", "zoe@chu.invalid")
    ]


def test_asking_again_reopens_an_answer(campaign):
    request = services.record_answer(request=get_request(campaign, "anne"), values={})
    with pytest.raises(BusinessRuleError, match="déjà enregistrée"):
        services.record_answer(request=request, values={})
    with record_effects() as effects:
        services.ask_again(kind=KIND, campaign=campaign, requests=[request])
    assert (effects.actions, effects.emails) == (["requests.ask"], [("requests.request", "anne@chu.invalid")])
    assert count_statuses(KIND, campaign) == {Status.AWAITED: 2}


def test_figures_of_a_closed_campaign_ignore_later_departures(campaign):
    roles = campaign.group.roles.order_by("pk")
    roles.filter(pk=roles.first().pk).update(end_on=today())
    with record_effects() as effects:
        services.close(kind=KIND, campaign=campaign)
    roles.update(end_on=today())
    assert (effects.actions, effects.emails) == (["requests.close"], [])
    assert count_statuses(KIND, campaign) == {Status.MISSED: 1, Status.WITHDRAWN: 1}
    counted = KIND.add_counts(KIND.campaign_model.objects.all()).get()
    assert (counted.asked_count, counted.answered_count, counted.awaited_count) == (1, 0, 0)


def test_reopening_sends_no_reminder_that_was_missed(campaign):
    Message.objects.update(state=State.ACCEPTED)
    services.close(kind=KIND, campaign=campaign)
    advance_clock(6 * DAY)
    services.reopen(kind=KIND, campaign=campaign)
    assert run_job() == []
    assert len(run_job(6)) == 2


def test_past_deadline_and_future_answer_are_refused(campaign):
    with pytest.raises(BusinessRuleError, match="déjà passée"):
        services.move_deadline(kind=KIND, campaign=campaign, due_on=today() - DAY)
    with pytest.raises(BusinessRuleError, match="futur"):
        services.record_answer(request=get_request(campaign, "anne"), values={}, on=today() + DAY)


def test_personal_request_goes_to_no_other_address(campaign):
    with pytest.raises(BusinessRuleError, match="n’existe pas"):
        services.change_recipient(request=get_request(campaign, "anne"), address="autre@chu.invalid")


def get_waiting_addresses():
    return sorted(Message.objects.filter(state=State.QUEUED).values_list("address", flat=True))


def test_emails_that_have_not_left_are_cancelled_by_an_answer_or_a_withdrawal(campaign, settings):
    settings.OUTBOX_KEEP_SECRET_BODIES = False
    run_job(5)
    services.record_answer(request=get_request(campaign, "anne"), values={})
    assert get_waiting_addresses() == ["luc@chu.invalid"] * 2
    services.withdraw(request=get_request(campaign, "luc"))
    assert set(Message.objects.values_list("state", "text", "html")) == {(State.CANCELLED, "", "")}


def test_closing_stops_the_emails_and_reopening_asks_those_who_got_none(campaign):
    Message.objects.filter(address="anne@chu.invalid").update(state=State.ACCEPTED)
    services.close(kind=KIND, campaign=campaign)
    assert get_waiting_addresses() == []
    services.reopen(kind=KIND, campaign=campaign)
    assert [(message.kind, message.address) for message in run_job()] == [
        ("requests.request", "luc@chu.invalid")
    ]


def test_waiting_emails_belong_to_the_module_of_their_request(campaign):
    assert get_queued_emails({Module.ACKNOWLEDGEMENTS}).count() == 2
    assert get_queued_emails({Module.BILLING}).count() == 0


@pytest.mark.parametrize("sent_at", [{}, {"sent_at": None}], ids=["reminder", "request"])
def test_request_that_fails_holds_back_no_other(campaign, monkeypatch, sent_at):
    anne = get_request(campaign, "anne")
    campaign.acknowledgements.update(next_email_on=today(), **sent_at)
    Message.objects.all().delete()
    monkeypatch.setattr(type(KIND), "get_title", lambda kind, request: str(1 / (request.pk - anne.pk)))
    with pytest.raises(ZeroDivisionError):
        sending.send_due_emails()
    assert get_waiting_addresses() == ["luc@chu.invalid"]
    assert get_request(campaign, "anne").next_email_on == today()


def test_answer_given_while_the_job_runs_is_not_reminded(campaign, monkeypatch):
    def queue_then_answer(**options):
        monkeypatch.setattr(sending, "queue_email", queue_email)
        queue_email(**options)
        services.record_answer(request=get_request(campaign, "luc"), values={})

    advance_clock(5 * DAY)
    monkeypatch.setattr(sending, "BATCH_SIZE", 1)
    monkeypatch.setattr(sending, "queue_email", queue_then_answer)
    assert [message.address for message in run_job()] == ["anne@chu.invalid"]


def test_deadline_that_is_corrected_at_once_is_announced_once(campaign):
    with record_effects() as effects:
        for days in (90, 9):
            services.move_deadline(kind=KIND, campaign=campaign, due_on=today() + days * DAY)
        run_request_tasks()
    assert [address for _, address in effects.emails] == ["anne@chu.invalid", "luc@chu.invalid"]


def test_text_that_was_read_under_one_record_is_not_asked_after_a_merge(campaign):
    anne, luc = (get_request(campaign, name) for name in ("anne", "luc"))
    services.record_answer(request=luc, values={})
    merge(model=Person, survivor_id=anne.person_id, absorbed_id=luc.person_id, user=None)
    assert count_statuses(KIND, campaign) == {Status.ANSWERED: 1}
