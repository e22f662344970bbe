"""Queue commit points: no order of events loses a message or sends it twice."""

import threading
import uuid
from datetime import timedelta

import pytest
from django.db import connection
from django.utils import timezone
from hypothesis import given, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule, run_state_machine_as_test

from cms.core.errors import BusinessRuleError
from cms.mail import services
from cms.mail.message_queue import message_queue
from cms.mail.models import Message, State
from cms.mail.rules import (
    MAX_ATTEMPTS,
    RETRY_DELAYS,
    clean_header_text,
    get_retry_delay,
    is_permanent_failure,
    to_envelope_address,
)
from cms.mail.services import queue_raw_email
from tests.examples import few_examples

SETTLED_STATES = (State.ACCEPTED, State.REJECTED, State.UNCERTAIN, State.CANCELLED)

CODES = st.sampled_from([None, 421, 450, 452, 550, 554])


class Outbox(RuleBasedStateMachine):
    """A state machine of three senders, a mail server and staff.

    `taken` counts how many times the server accepted each message.
    """

    @initialize(number=st.integers(1, 4))
    def write(self, number):
        Message.objects.all().delete()
        self.messages = [
            queue_raw_email(kind="tests.notice", to=f"p{index}@chu.invalid", subject="Avis", text="Bonjour.")
            for index in range(number)
        ]
        self.senders = [uuid.uuid4() for _ in range(3)]
        #: `hands` maps each sender to the messages it believes it has claimed; `wire` maps it to the message
        #: whose content it has sent and that awaits a reply.
        self.hands = {sender: [] for sender in self.senders}
        self.wire = {}
        self.taken = dict.fromkeys((message.pk for message in self.messages), 0)
        self.allowed = dict.fromkeys(self.taken, 1)
        self.said_delivered = set()

    def free(self, sender_index):
        sender = self.senders[sender_index]
        return sender if sender not in self.wire else None

    @rule(sender_index=st.integers(0, 2), number=st.integers(1, 3))
    def claim(self, sender_index, number):
        if (sender := self.free(sender_index)) and not self.hands[sender]:
            self.hands[sender] = [message.pk for message in message_queue.claim(sender, number)]

    @rule(sender_index=st.integers(0, 2), code=CODES)
    def envelope_refused(self, sender_index, code):
        sender = self.free(sender_index)
        if sender and self.hands[sender]:
            message_queue.fail(sender, self.hands[sender].pop(0), code, "refused")

    @rule(sender_index=st.integers(0, 2), taken=st.booleans())
    def content_leaves(self, sender_index, taken):
        sender = self.free(sender_index)
        if sender and self.hands[sender]:
            pk = self.hands[sender].pop(0)
            if message_queue.mark_sending(sender, [pk]):
                self.taken[pk] += taken
                self.wire[sender] = (pk, taken)

    @rule(sender_index=st.integers(0, 2), code=CODES)
    def the_server_answers(self, sender_index, code):
        sender = self.senders[sender_index]
        if sender in self.wire:
            pk, taken = self.wire.pop(sender)
            if taken:
                message_queue.accept(sender, [(pk, 250, "taken")])
            else:
                message_queue.fail(sender, pk, code, "refused")

    @rule(sender_index=st.integers(0, 2))
    def the_conversation_breaks(self, sender_index):
        sender = self.senders[sender_index]
        if sender in self.wire:
            message_queue.mark_uncertain(sender, self.wire.pop(sender)[0], "cut")

    @rule(sender_index=st.integers(0, 2))
    def a_sender_is_killed(self, sender_index):
        sender = self.senders[sender_index]
        self.wire.pop(sender, None)
        self.senders[sender_index] = uuid.uuid4()
        self.hands[self.senders[sender_index]] = []

    @rule(sender_index=st.integers(0, 2))
    def a_sender_is_asked_to_stop(self, sender_index):
        if sender := self.free(sender_index):
            message_queue.release(sender)
            self.hands[sender] = []

    @rule()
    def time_passes(self):
        past = timezone.now() - timedelta(seconds=1)
        Message.objects.exclude(lease_until=None).update(lease_until=past)
        Message.objects.exclude(not_before=None).update(not_before=past)

    @rule()
    def recover_abandoned(self):
        message_queue.recover_abandoned()

    @rule(which=st.integers(0, 3), action=st.sampled_from(["resend", "mark_delivered", "cancel"]))
    def staff_decide(self, which, action):
        message = self.messages[which % len(self.messages)]
        try:
            getattr(services, action)(message=message, user=None)
        except BusinessRuleError:
            return
        # A resend by staff allows one more delivery. A message that staff mark as delivered may never have
        # been received.
        self.allowed[message.pk] += action == "resend"
        self.said_delivered |= {message.pk} if action == "mark_delivered" else set()

    def teardown(self):
        if not hasattr(self, "taken"):
            return
        self.time_passes()
        message_queue.recover_abandoned()
        for message in Message.objects.all():
            taken = self.taken[message.pk]
            assert message.state in (*SETTLED_STATES, State.QUEUED), "neither settled nor waiting"
            assert taken <= self.allowed[message.pk], "sent twice"
            if message.state == State.ACCEPTED and message.pk not in self.said_delivered:
                assert taken, "said to be sent, and was not"
            if self.allowed[message.pk] == 1 and message.pk not in self.said_delivered:
                assert not taken or message.state in (State.ACCEPTED, State.UNCERTAIN), (
                    "sent, and will be again"
                )
                if message.state == State.UNCERTAIN:
                    assert message.attempts


@pytest.mark.hypothesis
@pytest.mark.django_db
def test_no_event_sequence_duplicates_or_loses_message():
    run_state_machine_as_test(Outbox, settings=settings(few_examples, stateful_step_count=30))


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("rivals", [2, 5])
def test_concurrent_senders_claim_each_message_once(rivals):
    for number in range(40):
        queue_raw_email(kind="tests.notice", to=f"p{number}@chu.invalid", subject="Avis", text="Bonjour.")
    barrier = threading.Barrier(rivals)
    claims_by_sender = []

    def claim():
        barrier.wait()
        owner = uuid.uuid4()
        own_claims = []
        while batch := message_queue.claim(owner, 5):
            own_claims += batch
        claims_by_sender.append(own_claims)
        connection.close()

    senders = [threading.Thread(target=claim) for _ in range(rivals)]
    for sender in senders:
        sender.start()
    for sender in senders:
        sender.join()
    claimed = [pk for batch in claims_by_sender for pk in batch]
    assert len(claims_by_sender) == rivals
    assert len(claimed) == len(set(claimed)) == 40


@pytest.mark.django_db
def test_dead_sender_batch_is_requeued_and_its_claim_revoked(make_message):
    message = make_message()
    dead_sender = uuid.uuid4()
    message_queue.claim(dead_sender, 5)
    message_queue.recover_abandoned()
    assert Message.objects.get().state == State.CLAIMED, "its lease still runs"
    Message.objects.update(lease_until=timezone.now() - timedelta(seconds=1))
    message_queue.recover_abandoned()
    assert not message_queue.mark_sending(dead_sender, [message.pk])
    other_sender = uuid.uuid4()
    assert message_queue.claim(other_sender, 5) == [message]
    assert not message_queue.mark_sending(dead_sender, [message.pk])
    assert message_queue.mark_sending(other_sender, [message.pk])


class TestRules:
    def test_retry_delays_increase_and_total_about_four_days(self):
        delays = [get_retry_delay(attempts, 0) for attempts in range(1, MAX_ATTEMPTS)]
        assert delays == RETRY_DELAYS == sorted(RETRY_DELAYS)
        assert get_retry_delay(MAX_ATTEMPTS, 0) is None
        assert timedelta(days=3) < sum(delays, timedelta()) < timedelta(days=5)

    @given(st.integers(1, MAX_ATTEMPTS - 1), st.floats(0, 1))
    def test_jitter_adds_at_most_twenty_percent(self, attempts, chance):
        assert (
            RETRY_DELAYS[attempts - 1]
            <= get_retry_delay(attempts, chance)
            <= 1.2 * RETRY_DELAYS[attempts - 1]
        )

    def test_only_5xx_is_a_permanent_failure(self):
        assert [
            code for code in (None, 250, 354, 421, 450, 499, 500, 554, 599, 600) if is_permanent_failure(code)
        ] == [
            500,
            554,
            599,
        ]

    @pytest.mark.parametrize(
        ("address", "notified"),
        [
            ("eva@chu.invalid", "eva@chu.invalid"),
            ("e.v-a+b@chu.invalid", "e.v-a+b@chu.invalid"),
            ("reseau@localhost", "reseau@localhost"),
            ("eva@hôpital.invalid", "eva@xn--hpital-ixa.invalid"),
            ("éva@chu.invalid", None),
            ("eva@chu", "eva@chu"),
            ("", None),
            ("eva", None),
            ("@chu.invalid", None),
            ("eva@", None),
            ("eva@chu..invalid", None),
            ("eva@-chu.invalid", None),
            ("e va@chu.invalid", None),
            ("eva@chu.invalid\r\nRCPT TO:<x@y>", None),
            ("a@b@chu.invalid", None),
            ('"eva"@chu.invalid', None),
            ("x" * 65 + "@chu.invalid", None),
            ("eva@" + "x" * 64 + ".invalid", None),
        ],
    )
    def test_envelope_address_format(self, address, notified):
        assert to_envelope_address(address) == notified

    @given(st.text())
    def test_envelope_address_is_single_line_ascii(self, text):
        envelope = to_envelope_address(text)
        assert envelope is None or (envelope.isascii() and envelope.isprintable() and " " not in envelope)

    @given(st.text())
    def test_clean_header_text_returns_one_line_and_is_idempotent(self, text):
        assert len(clean_header_text(text).splitlines()) <= 1
        assert clean_header_text(clean_header_text(text)) == clean_header_text(text)
