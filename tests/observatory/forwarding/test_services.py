"""The forwarding of an alert or of a difficulty to an authority."""

import pytest

from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from observatory.forwarding.services import forward
from observatory.models import Alert, Cycle, Forwarding
from tests.care.factories import LONG_AGO, create_facility
from tests.effects import record_effects
from tests.observatory.factories import create_alert

pytestmark = pytest.mark.django_db
MESSAGE = {"authority": "ars", "address": "ars@exemple.invalid", "text": "Bloc fermé.", "on": LONG_AGO}


def test_explained_alert_is_sent_once_with_replies_to_its_sender(manager):
    alert = create_alert(cause="real")
    with record_effects() as effects:
        forward(alert=alert, user=manager, **MESSAGE)
        forward(alert=alert, user=manager, **MESSAGE)
    assert list(Forwarding.objects.values_list("alert", "by")) == [(alert.pk, manager.pk)]
    assert effects.actions == ["observatory.forward"]
    assert effects.emails == [("observatory.forward", "ars@exemple.invalid")]
    assert effects.messages[0].reply_to == manager.email


def test_difficulty_told_by_telephone_is_recorded_each_time_without_an_email():
    answer = Cycle.objects.create(due_on=today()).answers.create(organisation=create_facility())
    difficulty = answer.difficulties.create(theme="rcp", severity=3)
    with record_effects() as effects:
        for authority in ("ars", "inca"):
            forward(difficulty=difficulty, **MESSAGE | {"address": "", "authority": authority})
    assert list(difficulty.forwardings.values_list("authority", flat=True)) == ["inca", "ars"]
    assert (effects.actions, effects.emails) == (["observatory.forward"] * 2, [])


def test_alert_that_is_unexplained_or_gone_is_refused():
    create_alert(scope="3c-1", cause="real")
    alert = create_alert()
    with pytest.raises(BusinessRuleError, match="Expliquez"):
        forward(alert=alert, **MESSAGE)
    Alert.objects.filter(pk=alert.pk).delete()
    with pytest.raises(BusinessRuleError, match="ne peut plus"):
        forward(alert=alert, **MESSAGE)
    assert not Forwarding.objects.exists()
