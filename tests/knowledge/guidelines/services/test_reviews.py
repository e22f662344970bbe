"""Tests of the requests and answers of a review, and of its stages."""

import pytest
from wagtail.models import WorkflowState

from cms.core.errors import BusinessRuleError
from cms.requests.kinds import get_kind
from cms.requests.sending import send_due_emails
from cms.requests.services import record_answer, remind, restore, withdraw
from knowledge.guidelines.rules import GuidelineAction
from knowledge.guidelines.services import reviews
from knowledge.guidelines.services.states import apply_guideline_action
from knowledge.models import GuidelineLifecycle, GuidelineReview
from tests import factories
from tests.association.row_factories import days_from_today
from tests.effects import record_effects
from tests.knowledge.factories import create_review, set_state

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
    assert effects.actions == ["knowledge.pass_review", "requests.ask", "knowledge.close_reviews"]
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
    with record_effects() as effects:
        review = ask()
    assert (effects.actions, effects.emails) == (["knowledge.ask_review"], [])
    assert GuidelineReview.objects.get().due_on == days_from_today(21)
    with pytest.raises(BusinessRuleError, match="déjà demandée"):
        ask()
    withdraw(request=review)
    ask()
    assert GuidelineReview.objects.get().withdrawn_on is None
    set_state(draft, "validated")
    with pytest.raises(BusinessRuleError, match="en préparation"):
        ask()


def test_answer_is_for_the_version_in_preparation_and_follows_its_request(draft):
    values = {"answer": "remarks", "comment": "Page 3"}
    with pytest.raises(BusinessRuleError, match="plus attendue"):
        record_answer(request=create_review(draft, "a", version=9), values=values)
    review = create_review(draft, "b")
    with pytest.raises(BusinessRuleError, match="précéder"):
        record_answer(request=review, values=values, on=days_from_today(-1))
    record_answer(request=review, values=values)
    assert GuidelineReview.objects.get(answered_at__isnull=False).comment == "Page 3"


def test_stage_that_opens_writes_to_its_silent_reviewers_who_were_asked_by_email(draft):
    late = create_review(draft, "rose", due_on=days_from_today(-1))
    distant = create_review(draft, "relu", due_on=days_from_today(40), sent_at=factories.now())
    create_review(draft, "dehors", stage="external")
    create_review(draft, "oral", next_email_on=None)
    create_review(draft, "fait", answered_at=factories.now(), answer="favourable")
    create_review(draft, "retire", withdrawn_on=factories.today())
    create_review(draft, "ancien", version=9)
    create_review(draft, None)
    with record_effects() as effects:
        send_due_emails()
        with pytest.raises(BusinessRuleError, match="Personne"):
            remind(kind=get_kind(GuidelineReview), campaign=draft)
    assert effects.emails == []
    with record_effects() as effects:
        reviews.submit(lifecycle=draft)
        send_due_emails()
    assert sorted(effects.emails) == [(REQUEST, "relu@chu.invalid"), (REQUEST, "rose@chu.invalid")]
    deadlines = dict(GuidelineReview.objects.values_list("pk", "due_on"))
    assert (deadlines[late.pk], deadlines[distant.pk]) == (days_from_today(14), days_from_today(40))


def test_review_by_email_needs_an_address_and_a_deadline_to_come(draft):
    values = {"lifecycle": draft, "stage": "internal", "is_requested_by_email": True}
    with pytest.raises(BusinessRuleError, match="pas d’adresse"):
        reviews.request_review(**values, person=factories.create_person())
    person = factories.create_person(email="rose@chu.invalid")
    with pytest.raises(BusinessRuleError, match="passée"):
        reviews.request_review(**values, person=person, due_on=days_from_today(-1))


def test_external_review_is_not_restored_for_somebody_who_has_become_an_author(draft):
    author = draft.page.get_latest_revision_as_object().authors.get().person
    review = draft.page.reviews.create(
        version=1, stage="external", person=author, withdrawn_on=factories.today()
    )
    with pytest.raises(BusinessRuleError, match="est auteur"):
        restore(request=review)
