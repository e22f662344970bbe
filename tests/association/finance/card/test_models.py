"""Tests of which checkouts are read, and when."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.finance.card.models import Checkout
from association.finance.models import Invoice, Payment
from tests.association.finance.rows import create_checkout, create_payment

pytestmark = pytest.mark.django_db
HOUR = 60
DAY = 24 * HOUR


def create_aged(created, read, **fields):
    """Create a checkout that began, and was last read, so many minutes ago."""
    now = timezone.now()
    times = {"created_at": now - timedelta(minutes=created), "read_at": now - timedelta(minutes=read)}
    return create_checkout(**times, **fields)


def create_paid(read, created=2 * DAY, **fields):
    checkout = create_aged(created, read, **{"payment_number": 9001} | fields)
    create_payment(checkout=checkout)
    return checkout


def test_checkouts_of_a_target_have_its_model_and_its_key():
    own = create_checkout(target_id=7)
    create_checkout(target_id=8)
    create_checkout(target_id=7, target_model="billing.fee")
    assert list(Checkout.objects.for_target(Invoice(pk=7))) == [own]


def test_checkout_is_open_for_a_month_until_it_is_paid_or_read_after_its_end():
    unread = create_aged(29 * DAY, 29 * DAY)
    read_in_time = create_aged(180, 61)
    create_aged(180, 59)
    create_aged(31 * DAY, 31 * DAY)
    create_paid(1, created=1)
    assert list(Checkout.objects.open()) == [read_in_time, unread]


def test_old_checkout_is_read_only_every_quarter_of_an_hour():
    recent = create_aged(15, 1)
    left_alone = create_aged(60, 16)
    create_aged(60, 14)
    assert set(Checkout.objects.to_read()) == {recent, left_alone}


def test_paid_checkout_has_a_payment_and_its_number():
    paid = create_paid(0)
    create_paid(0, payment_number=None)
    create_checkout(payment_number=9002)
    assert list(Checkout.objects.paid()) == [paid]


def test_payment_is_followed_daily_or_hourly_if_news_is_expected_until_it_is_refunded_or_old():
    daily = create_paid(DAY + 1, refunded_amount=99)
    disputed = create_paid(HOUR + 2, dispute=Checkout.Dispute.OPEN)
    overpaid = create_paid(HOUR + 1)
    create_paid(DAY - 1, dispute=Checkout.Dispute.WON)
    create_paid(HOUR - 1, dispute=Checkout.Dispute.OPEN)
    create_paid(DAY + 1, refunded_amount=100)
    create_paid(DAY + 1, created=401 * DAY)
    followed = Checkout.objects.to_follow(Payment.objects.filter(checkout=overpaid))
    assert list(followed) == [daily, disputed, overpaid]
