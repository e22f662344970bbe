"""Tests of the requests and answers of a review, and of its stages."""

import pytest
from wagtail.models import WorkflowState

from cms.core.errors import BusinessRuleError
from knowledge.guidelines.rules import GuidelineAction
from knowledge.guidelines.services import review_requests, reviews
from knowledge.guidelines.services.review_links import (
    is_review_open,
    send_pending_review_links,
    send_review_link,
)
from knowledge.guidelines.services.states import apply_guideline_action
from knowledge.models import GuidelineLifecycle, GuidelineReview
from tests import factories
from tests.association.row_factories import days_from_today
from tests.effects import record_effects
from tests.knowledge.factories import create_review, get_guideline_status, set_state

REQUEST = "knowledge.review_request"


def test_workflow_is_created_once_with_its_two_stages(db):
    workflow = reviews.get_or_create_review_workflow()
    assert reviews.get_or_create_review_workflow() == workflow
    assert [task.specific.stage for task in workflow.tasks] == ["internal", "external"]
    assert {task.specific.groups.count() for task in workflow.tasks} == {len(reviews.APPROVER_ROLES)}


def test_transition_is_saved_and_logged_or_else_refused(draft):
    with record_effects() as effects:
        apply_guideline_action(draft, GuidelineAction.SUBMIT, changes={"reason": ["", "Prêt"]})
    assert (GuidelineLifecycle.objects.get().state, effects.actions) == (
        "internal_review",
        ["knowledge.submit"],
    )
    assert set(effects.entries[0].values) == {"state", "reason"}
    with pytest.raises(BusinessRuleError, match="pas possible"):
        apply_guideline_action(draft, GuidelineAction.SUBMIT)


def test_each_approval_opens_the_next_step_and_writes_to_its_reviewers(draft):
    set_state(draft, "internal_review")
    create_review(draft, "dedans")
    create_review(draft, "dehors", stage="external")
    with record_effects() as effects:
        for stage in ("internal", "external"):
            reviews.handle_review_approved(page=draft.page, stage=stage)
    draft.refresh_from_db()
    assert (draft.state, draft.reviews_closed_on) == ("external_review", factories.today())
    assert effects.actions == ["knowledge.pass_review", "knowledge.close_reviews"]
    assert effects.emails == [(REQUEST, "dehors@chu.invalid")]
    with pytest.raises(BusinessRuleError, match="Aucune relecture"):
        reviews.close_review(lifecycle=draft)


def test_stopped_review_sends_the_text_back_once(draft):
    reviews.submit(lifecycle=draft)
    with record_effects() as effects:
        for _ in range(2):
            reviews.handle_review_stopped(page=draft.page)
    assert (GuidelineLifecycle.objects.get().state, effects.actions) == ("drafting", ["knowledge.send_back"])
    assert not WorkflowState.objects.active().exists()


def test_review_is_asked_again_only_after_a_withdrawal(draft):
    def ask():
        return reviews.request_review(lifecycle=draft, stage="internal", person=author)

    author = draft.page.get_latest_revision_as_object().authors.get().person
    review = ask()
    with pytest.raises(BusinessRuleError, match="déjà demandée"):
        ask()
    with record_effects() as effects:
        review_requests.withdraw_request(lifecycle=draft, review=review)
    assert GuidelineReview.objects.get().withdrawn_on == factories.today()
    assert (effects.actions, effects.emails) == (["knowledge.withdraw_review_request"], [])
    ask()
    assert GuidelineReview.objects.get().withdrawn_on is None
    set_state(draft, "validated")
    with pytest.raises(BusinessRuleError, match="en préparation"):
        ask()


def test_answer_is_recorded_once_between_its_request_and_today(draft):
    def answer(review, **values):
        reviews.record_review_answer(lifecycle=draft, review=review, answer="remarks", **values)

    old = create_review(draft, "a", version=9)
    withdrawn = create_review(draft, "b", withdrawn_on=factories.today())
    review = create_review(draft, "c")
    for refused, values, message in [
        (old, {}, "n’est pas celle"),
        (GuidelineReview(pk=review.pk + 1), {}, "n’est pas celle"),
        (withdrawn, {}, "retirée"),
        (review, {"on": days_from_today(-1)}, "comprise entre"),
        (review, {"on": days_from_today(1)}, "comprise entre"),
    ]:
        with pytest.raises(BusinessRuleError, match=message):
            answer(refused, **values)
    with record_effects() as effects:
        answer(review, comment=" Page 3 ")
    assert GuidelineReview.objects.get(answered_on=factories.today()).comment == "Page 3"
    assert (effects.actions, effects.emails) == (["knowledge.answer_review"], [])
    with pytest.raises(BusinessRuleError, match="déjà enregistrée"):
        answer(review)
    for settled in (old, withdrawn, review):
        with pytest.raises(BusinessRuleError, match="plus en attente"):
            review_requests.withdraw_request(lifecycle=draft, review=settled)


def test_link_goes_only_to_the_pending_reviewers_of_the_stage_who_were_asked_by_email(draft):
    set_state(draft, "internal_review")
    review = create_review(draft, "rose")
    create_review(draft, "oral", is_requested_by_email=False)
    create_review(draft, "fait", answered_on=factories.today(), answer="favourable")
    create_review(draft, "retire", withdrawn_on=factories.today())
    create_review(draft, "ancien", version=9)
    unreachable = create_review(draft, None)
    with record_effects() as effects:
        send_pending_review_links(draft)
    assert effects.emails == [(REQUEST, "rose@chu.invalid")]
    with pytest.raises(BusinessRuleError, match="pas d’adresse"):
        send_review_link(unreachable, draft)
    draft.reviews_closed_on = factories.today()
    assert not is_review_open(draft, review)


def test_link_is_sent_again_another_day_and_says_it_is_a_reminder(draft):
    def resend(review):
        return review_requests.resend_review_link(lifecycle=draft, review=review)

    set_state(draft, "internal_review")
    with pytest.raises(BusinessRuleError, match="pas commencé"):
        resend(create_review(draft, "dehors", stage="external"))
    review = create_review(draft, "rose")
    with record_effects() as effects:
        resend(review)
        with pytest.raises(BusinessRuleError, match="aujourd’hui"):
            resend(review)
        GuidelineReview.objects.update(sent_at=factories.now().replace(year=2020, day=1))
        resend(review)
    assert effects.actions == ["knowledge.write_to_reviewer"] * 2
    assert [message.subject.startswith("Rappel") for message in effects.messages] == [False, True]


def test_answer_by_link_is_marked_as_such(draft):
    set_state(draft, "internal_review")
    create_review(draft, "autre")
    review = send_review_link(create_review(draft, "rose"), get_guideline_status(draft.page))
    with record_effects() as effects:
        review_requests.answer_by_link(review=review, answer="favourable")
    assert GuidelineReview.objects.get(answered_online=True) == review
    assert effects.actions == ["knowledge.answer_review", "knowledge.answer_by_link"]
