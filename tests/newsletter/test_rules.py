"""Tests of the mailing rules: rates, hours, first batch, bounces, preferences and sending domain."""

from datetime import UTC, datetime, time, timedelta
from email import message_from_string

import pytest
from hypothesis import given
from hypothesis import strategies as st

from cms.mail.bounce_reports import BounceKind, classify_failure, parse_bounce
from newsletter.audiences.rules import mask_email, resolve_preference
from newsletter.sending import rules
from newsletter.sending.rules import (
    BURST_WINDOW,
    apply_rate_limit,
    get_next_office_time,
    is_failure_rate_too_high,
    is_office_time,
    is_throttling_reply,
    select_first_batch,
)

NOON = datetime(2026, 3, 2, 12, tzinfo=UTC)


@given(
    st.integers(1, 6000),
    st.lists(st.tuples(st.floats(0, 90), st.integers(0, 500)), min_size=1, max_size=40),
)
def test_rate_limit_holds_over_any_period(per_minute, visits):
    now = NOON
    next_send_at = None
    batches = []
    for wait, requested in visits:
        now += timedelta(seconds=wait)
        allowance = apply_rate_limit(next_send_at, now, per_minute, requested)
        number = allowance.count
        next_send_at = allowance.next_send_at
        assert 0 <= number <= requested
        batches.append((now, number))
    interval = timedelta(minutes=1) / per_minute
    for start in range(len(batches)):
        total = 0
        for moment, number in batches[start:]:
            total += number
            assert total <= (moment - batches[start][0] + max(BURST_WINDOW, interval)) / interval + 1.01


@given(st.integers(1, 600), st.integers(1, 300))
def test_all_queued_messages_are_eventually_sent(per_minute, asked):
    now = NOON
    next_send_at = None
    minutes = 0
    while asked > 0:
        allowance = apply_rate_limit(next_send_at, now, per_minute, asked)
        next_send_at = allowance.next_send_at
        asked -= allowance.count
        now = now + timedelta(seconds=2)
        minutes = minutes + 1 / 30
        assert minutes < 400


def test_rate_below_one_per_minute_is_rejected():
    with pytest.raises(ValueError, match="at least one"):
        apply_rate_limit(None, NOON, 0, 1)


@given(st.integers(0, 2 * 366 * 24 * 60))
def test_next_opening_is_earliest_allowed_sending_time(minutes):
    moment = NOON + timedelta(minutes=minutes)
    opening = get_next_office_time(moment)
    assert is_office_time(opening)
    assert opening >= moment
    if opening > moment:
        assert opening.time() == time(8)
        assert not is_office_time(opening - timedelta(seconds=1))


@given(st.lists(st.sampled_from(["chu.fr", "orange.fr", "gmail.com", "clinique.fr"]), max_size=3000))
def test_first_batch_is_small_and_covers_large_providers(domains):
    first = select_first_batch(domains)
    assert len(first) <= len(domains) / 100 + 1
    if len(domains) >= 500:
        assert first
        large = {domain for domain in set(domains) if domains.count(domain) >= 200}
        assert large <= {domains[index] for index in first}


def test_few_bounces_do_not_pause_mailing():
    assert not is_failure_rate_too_high(accepted=0, refused=9)
    assert not is_failure_rate_too_high(accepted=1000, refused=40)
    assert is_failure_rate_too_high(accepted=100, refused=10)


@pytest.mark.parametrize(
    ("code", "words", "asked"),
    [
        (421, "OFR004_104 Too many connections", True),
        (451, "4.7.1 Greylisted", True),
        (450, "4.2.1 mailbox busy", False),
        (550, "5.7.1 rejected", False),
        (None, "", False),
        (400, "4.7.0", True),
        (499, "4.7.0", True),
        (250, "4.7.0", False),
        (550, "4.7.0", False),
    ],
)
def test_throttling_replies_are_recognized(code, words, asked):
    assert is_throttling_reply(code, words) is asked


@pytest.mark.parametrize(
    ("status", "kind"),
    [
        ("5.1.1", BounceKind.HARD_BOUNCE),
        ("550 5.1.10 no such user", BounceKind.HARD_BOUNCE),
        ("5.2.2", BounceKind.FULL),
        ("4.2.2", BounceKind.FULL),
        ("4.4.1 no answer from host", BounceKind.FULL),
        ("550 User unknown", BounceKind.HARD_BOUNCE),
        ("5.4.4 Host or domain name not found", BounceKind.HARD_BOUNCE),
        (
            "550 5.1.351 Remote server returned unknown recipient or mailbox unavailable",
            BounceKind.HARD_BOUNCE,
        ),
        ("550 5.5.0 Requested action not taken: mailbox\n unavailable", BounceKind.HARD_BOUNCE),
        ("550 Mailbox unavailable. Reject due to policy restrictions", BounceKind.POLICY),
        ("5.0.0 554 Your host is on a block list", BounceKind.POLICY),
        ("550 5.1.8 Sender address rejected: Domain not found", BounceKind.POLICY),
        ("550 5.1.0 Sender address rejected: User unknown", BounceKind.POLICY),
        ("552 5.2.3 Message too large", BounceKind.POLICY),
        ("421 4.7.0 Low reputation", BounceKind.POLICY),
        ("550 5.2.0 Mail rejete. Mail rejected. ofr_506 [506]", BounceKind.POLICY),
        ("550 Mailbox unavailable Sender address is not allowed.", BounceKind.POLICY),
        ("550 5.1.0 Sender address does not exist", BounceKind.POLICY),
        ("550 Invalid recipient", BounceKind.HARD_BOUNCE),
        ("5.7.1", BounceKind.POLICY),
        ("5.0.0", BounceKind.POLICY),
        ("550 host 10.5.1.1 refuses", BounceKind.POLICY),
        ("", BounceKind.POLICY),
    ],
)
def test_failure_counts_against_the_recipient_only_if_their_mailbox_is_at_fault(status, kind):
    assert classify_failure(status) == kind


@given(
    st.none() | st.tuples(st.integers(0, 9), st.booleans()),
    st.none() | st.tuples(st.integers(0, 9), st.booleans()),
)
def test_global_opt_out_is_lifted_only_by_later_opt_in(for_newsletter, for_all):
    preference = resolve_preference(for_newsletter, for_all)
    if for_all and not for_all[1] and not (for_newsletter and for_newsletter[0] > for_all[0]):
        assert preference is False
    elif for_newsletter is None:
        assert preference is None
    else:
        assert preference is for_newsletter[1]


def test_unconfigured_domain_lists_dns_records_to_publish():
    spf = rules.check_spf("reseau.fr", ["google-site-verification=1"])
    assert (spf.state, spf.record) == ("bad", ("reseau.fr", "v=spf1 include:… -all"))
    assert rules.check_dmarc("reseau.fr", []).record[0] == "_dmarc.reseau.fr"
    assert rules.check_dkim("reseau.fr", "k1", []).record[0] == "k1._domainkey.reseau.fr"


def test_subtly_invalid_dns_records_are_reported():
    assert "Plusieurs" in rules.check_spf("a.fr", ["v=spf1 -all", "v=spf1 mx -all"]).message
    assert rules.check_spf("a.fr", ["v=spf1 mx +all"]).state == "bad"
    assert "révoquée" in rules.check_dkim("a.fr", "k1", ["v=DKIM1; p="]).message
    assert rules.check_dmarc("a.fr", ["v=DMARC1; p=none"]).state == "warning"
    assert rules.check_dmarc("a.fr", ["v=DMARC1; rua=mailto:a@a.fr"]).state == "bad"
    assert rules.check_spf("a.fr", None).message.startswith("Le DNS ne répond pas")


@pytest.mark.parametrize(
    ("part", "read"), [("message/delivery-status", True), ("x/my-delivery-status", False)]
)
def test_only_standard_mime_parts_are_parsed_as_report(part, read):
    report = "Final-Recipient: rfc822; anne@chu.invalid\nAction: failed\nStatus: 5.1.1"
    text = f"Content-Type: multipart/report; boundary=b\n\n--b\nContent-Type: {part}\n\n{report}\n--b--\n"
    assert bool(parse_bounce(message_from_string(text))) is read


@pytest.mark.parametrize(
    ("content_type", "text", "kind"),
    [
        ("text/plain", "anne@chu.invalid\nRemote Server returned '550 5.1.10 RecipientNotFound'", "gone"),
        ("text/plain", "anne@chu.invalid\nRemote Server returned '400 4.4.7 Message delayed'", None),
        ("text/plain", "Delayed.\nOriginal message headers:\nRemote Server returned '550 5.1.1'", None),
        ("multipart/report; boundary=a", "--b\n\nAction: failed\nStatus: 5.1.1\n--b--", "gone"),
        ("multipart/report; boundary=a", "--b\n\nAction: delayed\nStatus: 4.4.1\n--b--", None),
    ],
)
def test_failure_is_read_without_a_status_part(content_type, text, kind):
    headers = f"From: postmaster@chu.invalid\nContent-Type: {content_type}"
    report = parse_bounce(message_from_string(f"{headers}\n\n{text}\n"))
    assert (report.kind if report else None) == kind


def test_office_hours_run_from_eight_to_seven_on_weekdays():
    times = [(2, 7, 59), (2, 8, 0), (6, 18, 59), (6, 19, 0), (7, 7, 0), (7, 12, 0)]  # 2 March is a Monday.
    openings = [get_next_office_time(datetime(2026, 3, *moment, tzinfo=UTC)) for moment in times]
    assert [(opening.day, opening.hour) for opening in openings] == [(2, 8), (2, 8), (6, 18), *[(9, 8)] * 3]


def test_rate_limit_gives_one_email_at_first_then_what_the_last_seconds_allow():
    second = timedelta(seconds=1)
    assert apply_rate_limit(None, NOON, 60, 99) == rules.SendingAllowance(1, NOON + second)
    assert apply_rate_limit(NOON - 60 * second, NOON, 60, 99) == rules.SendingAllowance(7, NOON + second)
    assert apply_rate_limit(NOON - 600 * second, NOON, 1, 99).count == 2
    assert apply_rate_limit(NOON + second / 2, NOON, 60, 99).count == 0


def test_first_batch_begins_with_five_hundred_recipients():
    assert [len(select_first_batch(["chu.fr"] * count)) for count in (499, 500)] == [0, 5]


def test_exactly_one_failure_in_twenty_does_not_pause():
    assert [is_failure_rate_too_high(accepted, 10) for accepted in (190, 189)] == [False, True]


def test_dkim_needs_a_selector_and_spf_an_authorised_sender():
    assert rules.check_dkim("a.fr", "", ["p=MIIB"]).state == "warning"
    assert rules.check_spf("a.fr", ["v=spf1 -all"]).state == "bad"


def test_missing_and_doubled_dmarc_policies_are_told_apart():
    assert rules.check_dmarc("a.fr", []).message.startswith("Aucun")
    assert rules.check_dmarc("a.fr", ["v=DMARC1; p=none"] * 2).message.startswith("Plusieurs")


def test_masked_address_keeps_only_initials():
    assert [mask_email(address) for address in ("anne.noel@chu.fr", "")] == ["a•••.n•••@c•••.fr", ""]
