"""The life of a request, played for every kind."""

from contextlib import contextmanager
from datetime import timedelta
from importlib import import_module

import pytest
from django.db import transaction

from association.people.addresses.doors import change_address
from association.privacy.services.erasure import erase_person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.modules import ignore_switches
from cms.mail.models import Message, State
from cms.requests import services
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import Action, find_kind, get_kinds
from cms.requests.models import Status
from cms.requests.sending import get_owed_answers, send_due_emails
from tests import factories
from tests.clock import advance_clock
from tests.cms.requests.helpers import run_request_tasks
from tests.cms.requests.scenarios import ADDRESS
from tests.effects import record_effects

NEW_ADDRESS = "luc@chu.invalid"
REFUSAL = "plus|close|clos|terminée|retiré|déjà"

with ignore_switches():
    CODES = [kind.code for kind in get_kinds()]


@contextmanager
def undone():
    with transaction.atomic():
        yield
        transaction.set_rollback(True)


class Play:
    def __init__(self, kind, scenario):
        self.kind = kind
        self.scenario = scenario
        self.campaign = kind.get_campaign(scenario.request)
        self.arguments = {"kind": kind, "campaign": self.campaign}
        self.administrator = factories.UserFactory(is_superuser=True)
        [recipient] = kind.get_recipients([self.request])[self.request.pk]
        self.reader = recipient.reader
        self.link = kind.get_link(self.request, recipient)
        self.token = self.link.token.removeprefix(f"{kind.code}.")

    @property
    def request(self):
        return self.kind.get_requests().get(pk=self.scenario.request.pk)

    @property
    def is_link_valid(self):
        return type(self.link).load(self.token) is not None

    def answer(self):
        if self.scenario.answer:
            self.scenario.answer()
        else:
            services.record_answer(request=self.request, values=self.scenario.values)

    def get_reminded(self):
        """Run the job twice on the day of the reminder, and return whom it wrote to."""
        row = self.kind.get_rows().filter(pk=self.scenario.request.pk).first()
        advance_clock((row.next_email_on - today()) if row and row.next_email_on else timedelta(days=1))
        with record_effects() as effects:
            send_due_emails()
            send_due_emails()
        return [address for _, address in effects.emails]

    def check_asked(self):
        assert (self.request.request_status, self.request.sent_on) == (Status.AWAITED, today())
        assert [answer.request for answer in get_owed_answers(self.reader)] == [self.request]
        assert self.is_link_valid
        section = RequestsSection(self.kind, self.campaign, self.administrator)
        assert "Relancer" in dict(section.buttons)
        assert self.request in [row.request for row in section.rows]

    def check_answered(self):
        self.answer()
        assert self.request.request_status == Status.ANSWERED
        assert get_owed_answers(self.reader) == []

    def check_withdrawn(self):
        services.withdraw(request=self.request)
        assert (self.request.request_status, self.is_link_valid) == (Status.WITHDRAWN, False)
        with pytest.raises(BusinessRuleError, match=REFUSAL):
            self.answer()
        with record_effects() as effects:
            services.restore(request=self.request)
        assert (self.request.request_status, effects.messages[0].address) == (Status.AWAITED, ADDRESS)

    def check_closed(self):
        if self.scenario.close:
            self.scenario.close()
        else:
            services.close(**self.arguments)
        with pytest.raises(BusinessRuleError, match=REFUSAL):
            self.answer()
        assert get_owed_answers(self.reader) == []

    def check_erased(self):
        Message.objects.update(state=State.ACCEPTED)
        erase_person(person=self.scenario.person)
        assert not self.is_link_valid
        assert ADDRESS not in self.get_reminded()

    def check_deadline_moved(self):
        reminder_day = self.request.next_email_on
        deadline = self.request.request_deadline + timedelta(days=2)
        with record_effects() as effects:
            services.move_deadline(**self.arguments, due_on=deadline)
            run_request_tasks()
        assert ("requests.reminder", ADDRESS) in effects.emails
        assert self.request.request_deadline == deadline
        assert self.request.next_email_on == reminder_day + timedelta(days=2)

    def check_replaced(self):
        with record_effects() as effects:
            if Action.CHANGE_RECIPIENT in self.kind.actions:
                services.change_recipient(request=self.request, address=NEW_ADDRESS)
            elif self.scenario.readdress:
                self.scenario.readdress(NEW_ADDRESS)
            else:
                person = self.scenario.person
                change_address(person=person, former=ADDRESS, address=NEW_ADDRESS, user=self.administrator)
        assert (self.kind.mail_kind, NEW_ADDRESS) in effects.emails
        assert not self.is_link_valid
        reminded = self.get_reminded()
        assert (reminded.count(NEW_ADDRESS), reminded.count(ADDRESS)) == (1, 0)


@pytest.mark.django_db
@pytest.mark.parametrize("code", CODES)
def test_life_of_a_request(code, request):
    kind = find_kind(code)
    with record_effects() as effects:
        scenario = import_module(f"tests.cms.requests.scenarios.{code}").build(request.getfixturevalue)
    assert effects.emails.count((kind.mail_kind, ADDRESS)) == 1
    play = Play(kind, scenario)

    play.check_asked()
    with undone():
        play.check_answered()
    with undone():
        play.check_closed()
    if Action.WITHDRAW in kind.actions:
        with undone():
            play.check_withdrawn()
    if Action.MOVE_DEADLINE in kind.actions:
        play.check_deadline_moved()
    with undone():
        play.check_replaced()
    if scenario.person:
        play.check_erased()
