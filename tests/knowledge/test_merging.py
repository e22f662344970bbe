"""Tests that merging or erasing people updates authors and reviewers in guidelines, drafts and versions."""

from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from association.privacy.services.erasure import erase_person
from cms.requests.kinds import get_kind
from cms.requests.sending import mark_sent
from knowledge.models import GuidelineAuthor, GuidelinePage, GuidelineReview
from tests import factories
from tests.association.merging.snapshots import diff_snapshots, take_snapshot
from tests.knowledge import factories as knowledge_factories


def absorb(survivor, absorbed):
    return merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)


def test_merge_updates_author_in_page_drafts_and_versions(site):
    survivor = factories.create_person(last_name="Martin")
    absorbed = knowledge_factories.create_author(last_name="Marton")
    status = knowledge_factories.publish_next_version(
        knowledge_factories.create_published_guideline(site, authors=[absorbed])
    )
    status.page.reviews.create(
        version=2, stage="external", person=absorbed, asked_on=factories.today(), answer="favourable",
        answered_at=factories.now(),
    )  # fmt: skip
    before = take_snapshot()
    merge_record = absorb(survivor, absorbed)
    page = GuidelinePage.objects.get(pk=status.page_id)
    assert [author.person for author in page.authors.all()] == [survivor]
    assert [author.person for author in page.get_latest_revision_as_object().authors.all()] == [survivor]
    assert page.versions.get(number=1).as_page().authors.get().person == survivor
    undo(merge=merge_record, user=None)
    changed = {label for label, *_ in diff_snapshots(before, take_snapshot())}
    assert not {label for label in changed if label.startswith("knowledge.")}


def test_merge_creates_no_duplicate_author_or_reviewer(site):
    survivor = knowledge_factories.create_author()
    absorbed = knowledge_factories.create_author()
    status = knowledge_factories.create_draft(site, authors=[survivor, absorbed])
    today = factories.today()
    for person in (survivor, absorbed):
        status.page.reviews.create(version=1, stage="internal", person=person, asked_on=today)
    status.page.reviews.filter(person=absorbed).update(
        answer="remarks", answered_at=factories.now(), comment="Oui"
    )
    before = take_snapshot()
    GuidelineAuthor.objects.bulk_create(
        GuidelineAuthor(page=status.page, person=person) for person in (survivor, absorbed)
    )
    merge_record = absorb(survivor, absorbed)
    assert GuidelineAuthor.objects.count() == 1
    assert (GuidelineReview.objects.get().answer, GuidelineReview.objects.get().comment) == ("remarks", "Oui")
    draft = status.page.get_latest_revision_as_object()
    assert [author.person for author in draft.authors.all()] == [survivor]
    undo(merge=merge_record, user=None)
    assert GuidelineAuthor.objects.count() == 2
    assert {
        label for label, *_ in diff_snapshots(before, take_snapshot()) if label == "knowledge.GuidelineReview"
    } == set()


def test_erasing_author_keeps_page_and_removes_name(site, client):
    person = knowledge_factories.create_author(last_name="Zélimkhan")
    status = knowledge_factories.create_published_guideline(site, authors=[person])
    erase_person(person=person, user=None)
    response = client.get(status.page.url)
    assert response.status_code == 200
    assert "Zélimkhan" not in response.text


def test_automatic_reminder_does_not_block_the_undo_of_a_merge(site):
    draft = knowledge_factories.create_draft(site, authors=[], attachments=[])
    review = knowledge_factories.create_review(draft, "rose")
    merge_record = absorb(factories.create_person(), review.person)
    mark_sent(get_kind(GuidelineReview), get_kind(GuidelineReview).get_requests())
    assert undo(merge=merge_record, user=None) == GuidelineReview.objects.get().person
