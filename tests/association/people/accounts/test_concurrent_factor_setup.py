"""Tests of a first second-factor setup that races with another setup or with account closure."""

import time
from contextlib import nullcontext
from functools import partial
from threading import Event
from unittest import mock

import pytest
from allauth.mfa.totp.views import ActivateTOTPView
from django.test import Client

from association.people.services import staff as team
from cms.backoffice.roles import Role
from tests.association.people.accounts.helpers import get_totp_code, is_signed_in, reauthenticate, sign_in
from tests.concurrency import run_concurrently, run_race, without_locks

ACTIVATE = "/compte/second-facteur/totp/activate/"


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("locks", [True, False], ids=["with locks", "negative control"])
def test_concurrent_setup_keeps_one_factor_and_signs_out_other_session(florence, locks):
    browsers = (Client(), Client())
    forms = []
    for browser in browsers:
        sign_in(browser, florence)
        reauthenticate(browser)
        secret = browser.get(ACTIVATE).context["form"].secret
        forms.append(partial(browser.post, ACTIVATE, {"code": get_totp_code(secret)}))
    with nullcontext() if locks else without_locks():
        outcomes = run_race(*forms, before=[(ActivateTOTPView, "post")])
    assert ("IntegrityError" in outcomes) != locks
    assert not locks or sorted(map(is_signed_in, browsers)) == [False, True]


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
def test_account_closure_during_factor_setup_does_not_deadlock(florence, create_staff_user):
    intruder = create_staff_user(Role.EDITOR_IN_CHIEF)
    browser = Client()
    sign_in(browser, intruder)
    reauthenticate(browser)
    add_factor = partial(
        browser.post, ACTIVATE, {"code": get_totp_code(browser.get(ACTIVATE).context["form"].secret)}
    )
    close_account = partial(team.close_account, user=intruder, by=florence)
    staff_locked = Event()
    lock_staff = team.lock_staff

    def lock_and_linger():
        lock_staff()
        staff_locked.set()
        time.sleep(1)  # Let the other request take whatever locks it can.

    with mock.patch.object(team, "lock_staff", lock_and_linger):
        assert run_concurrently(close_account, lambda: staff_locked.wait(20) and add_factor()) == [
            "done",
            "done",
        ]
    intruder.refresh_from_db()
    assert not intruder.is_active
