"""Tests that an e-mail address an intruder confirms or makes primary during an access reset is not kept."""

import pytest
from allauth.account.adapter import get_adapter
from allauth.account.models import EmailAddress
from allauth.core import context
from django.core.exceptions import PermissionDenied

from association.people.services.account_recovery import recover_account
from cms.backoffice.roles import Role
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db
HIS = "intrus@exemple.invalid"


def read_then_reset(staff, **fields):
    """Load the intruder's EmailAddress, reset the account's access, and return the stale instance."""
    user = UserFactory()
    user.emailaddress_set.create(email=HIS, **fields)
    stale_email = EmailAddress.objects.select_related("user").get(email=HIS)
    recover_account(
        user=user, confirmed_addresses=[user.email], by=staff(Role.NETWORK_ADMINISTRATOR), is_compromised=True
    )
    return stale_email


def test_email_is_not_confirmed_during_access_reset(site, create_staff_user, rf):
    stale_email = read_then_reset(create_staff_user)
    request = rf.post("/")
    request.user = stale_email.user
    with context.request_context(request):
        assert not get_adapter().confirm_email(request, stale_email)
    assert not EmailAddress.objects.filter(email=HIS).exists()


def test_late_save_does_not_restore_removed_email(site, create_staff_user):
    stale_email = read_then_reset(create_staff_user, verified=True)
    with pytest.raises(PermissionDenied):
        stale_email.save()
    assert not EmailAddress.objects.filter(email=HIS).exists()
