"""Two sessions of one account set up its first second factor at the same instant."""

from contextlib import nullcontext
from functools import partial

import pytest
from allauth.mfa.totp.views import ActivateTOTPView
from django.test import Client

from tests.accounts.doing import code, is_signed_in, reauthenticate, sign_in
from tests.racing import at_once, without_locks

ACTIVATE = "/compte/second-facteur/totp/activate/"


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("locks", [True, False], ids=["with locks", "negative control"])
def test_one_of_them_has_the_factor_and_the_other_is_signed_out(florence, locks):
    browsers, forms = (Client(), Client()), []
    for browser in browsers:
        sign_in(browser, florence)
        reauthenticate(browser)
        secret = browser.get(ACTIVATE).context["form"].secret
        forms.append(partial(browser.post, ACTIVATE, {"code": code(secret)}))
    with nullcontext() if locks else without_locks():
        outcomes = at_once(*forms, before=[(ActivateTOTPView, "post")])
    assert ("IntegrityError" in outcomes) != locks
    assert not locks or sorted(map(is_signed_in, browsers)) == [False, True]
