"""Tests of the notification sent when the network's bank details change."""

import pytest
from django.forms import model_to_dict

from association.finance.models import FinanceSettings
from cms.backoffice.roles import Role
from tests.cms.mail.helpers import get_emails_to


@pytest.mark.django_db
def test_bank_details_change_notifies_administrators(create_staff_user, staff_client, caplog):
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    settings = FinanceSettings.load()
    url = f"/admin/settings/finance/financesettings/{settings.pk}/"
    for days in (30, 45):
        client.post(url, model_to_dict(settings) | {"dues_payment_days": days, "how_to_pay": "FR76 1234"})
    (notification,) = get_emails_to(administrator.email)
    assert "FR76 1234" in notification.text
    assert caplog.messages.count("bank details changed") == 1
