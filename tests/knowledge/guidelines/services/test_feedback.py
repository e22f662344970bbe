"""Tests of readers' feedback on a guideline."""

import pytest

from cms.core.errors import BusinessRuleError
from knowledge.guidelines.services.feedback import mark_feedback_handled, record_feedback
from knowledge.models import GuidelineFeedback
from tests.effects import record_effects


def test_feedback_is_announced_without_its_text_and_handled_once(draft):
    with record_effects() as effects:
        opinion = record_feedback(
            page=draft.page, version=1, reader_type="patient", usefulness="no", message="Obscur"
        )
    assert effects.emails == [("knowledge.feedback", "contact@exemple.invalid")]
    assert "Obscur" not in effects.messages[0].text
    with record_effects() as effects:
        mark_feedback_handled(opinion=opinion, outcome=" Réécrit ")
    assert GuidelineFeedback.objects.get().outcome == "Réécrit"
    assert (effects.actions, effects.emails) == (["knowledge.handle_feedback"], [])
    with pytest.raises(BusinessRuleError, match="déjà traité"):
        mark_feedback_handled(opinion=opinion, outcome="")
