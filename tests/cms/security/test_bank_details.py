"""Tests of the notification sent when the network's bank details change."""

import pytest
from django.forms import model_to_dict

from association.finance.models import FinanceSettings
from cms.backoffice.roles import Role
from tests.cms.mail.reading import mailed


@pytest.mark.django_db
def test_bank_details_change_notifies_administrators(staff, staff_client, caplog):
    administrator = staff(Role.NETWORK_ADMINISTRATOR)
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    settings = FinanceSettings.load()
    url = f"/admin/settings/finance/financesettings/{settings.pk}/"
    for days in (30, 45):
        client.post(url, model_to_dict(settings) | {"dues_payment_days": days, "how_to_pay": "FR76 1234"})
    (notification,) = mailed(administrator.email)
    assert "FR76 1234" in notification.text
    assert caplog.messages.count("bank details changed") == 1
