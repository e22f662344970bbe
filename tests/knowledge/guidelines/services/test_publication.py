"""Tests of the validation, publication, revision and withdrawal of a guideline."""

import pytest

from cms.core.errors import BusinessRuleError
from knowledge.guidelines.rules import GuidelineAction
from knowledge.guidelines.services import publication
from knowledge.models import GuidelineLifecycle, GuidelinePage
from tests.association.row_factories import days_from_today
from tests.effects import record_effects
from tests.knowledge.factories import set_state


def test_validation_needs_closed_reviews_a_body_and_a_day_since_their_closing(draft):
    def validate(days=-2, body=" Conseil "):
        publication.validate(lifecycle=draft, body=body, on=days_from_today(days))

    set_state(draft, "external_review")
    with pytest.raises(BusinessRuleError, match="pas closes"):
        validate()
    set_state(draft, "external_review", reviews_closed_on=days_from_today(-2))
    for values, message in [
        ({"days": -3}, "comprise"),
        ({"days": 1}, "comprise"),
        ({"body": " "}, "l’instance"),
    ]:
        with pytest.raises(BusinessRuleError, match=message):
            validate(**values)
    with record_effects() as effects:
        validate()
    draft.refresh_from_db()
    assert (draft.state, draft.validated_on, draft.validating_body) == (
        "validated",
        days_from_today(-2),
        "Conseil",
    )
    assert (effects.actions, effects.emails) == (["knowledge.validate"], [])


def test_only_the_validated_revision_is_published(draft):
    revision = draft.page.latest_revision
    draft.page.save_revision()
    for validated_revision in (None, revision):
        set_state(draft, "validated", validated_revision=validated_revision)
        with pytest.raises(BusinessRuleError, match="a changé"):
            publication.publish(lifecycle=draft)


def test_version_goes_online_with_its_review_date(draft):
    set_state(draft, "validated")
    revision = draft.page.latest_revision
    due = days_from_today(100)
    with record_effects() as effects:
        version = publication.publish_version(
            draft,
            revision,
            GuidelineAction.PUBLISH,
            user=None,
            number=3,
            validated_on=days_from_today(0),
            review_due=due,
        )
    page = GuidelinePage.objects.get()
    assert (page.live, page.lifecycle.current_version, version.number) == (True, version, 3)
    assert page.review_due == page.get_latest_revision_as_object().review_due == due
    assert (effects.actions, effects.emails) == (["knowledge.publish"], [])


def test_revision_gives_both_the_recipient_and_the_date_of_its_transmission_or_neither(published):
    with pytest.raises(BusinessRuleError, match="à la fois"):
        publication.revise(lifecycle=published, trigger="due", transmitted_to="INCa")
    with record_effects() as effects:
        revision = publication.revise(lifecycle=published, trigger="due", on=days_from_today(-1))
    published.refresh_from_db()
    assert (published.state, published.state_since) == ("under_revision", revision.opened_on)
    assert (revision.opened_on, effects.actions, effects.emails) == (
        days_from_today(-1),
        ["knowledge.revise"],
        [],
    )


def test_withdrawal_needs_a_reason_and_keeps_its_first_date(published):
    with pytest.raises(BusinessRuleError, match="motif"):
        publication.withdraw(lifecycle=published, reason=" ")
    with record_effects() as effects:
        publication.withdraw(lifecycle=published, reason="Dépassé", on=days_from_today(-1))
    assert (effects.actions, effects.emails) == (["knowledge.withdraw"], [])
    set_state(published, "under_revision")
    publication.withdraw(lifecycle=published, reason="Abandonné")
    assert GuidelineLifecycle.objects.get().withdrawn_on == days_from_today(-1)
    assert GuidelinePage.objects.get().title == "Cancer du côlon (texte retiré)"
