"""Tests that none of Wagtail's ways to publish a page works on an unvalidated guideline."""

from datetime import timedelta

import pytest
from django.core.exceptions import PermissionDenied
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone
from wagtail.actions.publish_page_revision import PublishPageRevisionAction
from wagtail.models import Page, Revision, WorkflowState

from cms.backoffice.roles import Role
from cms.requests.services import record_answer
from cms.site.pages.models import StandardPage
from knowledge.guidelines.services import reviews
from knowledge.models import GuidelinePage
from tests import factories
from tests.knowledge import factories as knowledge_factories
from tests.public_site import publish
from tests.shared_fixtures import shared_fixture


@shared_fixture
def draft(site):
    return knowledge_factories.create_draft(site)


def is_live(lifecycle):
    return Page.objects.get(pk=lifecycle.page_id).live


def form(**values):
    """Return the POST data of the page editor: empty streams and formsets, plus `values`."""
    data = {"audience": "everyone", "derivation": "", "method_text": "null", "update_procedure": "null",
            "patient_summary": "null", "introduction": "", "source_title": "", "source_url": ""}  # fmt: skip
    for name in ("body", "situations", "criteria", "attachments", "sources"):
        data[f"{name}-count"] = "0"
    for name in ("authors", "comments"):
        data |= {f"{name}-TOTAL_FORMS": "0", f"{name}-INITIAL_FORMS": "0", f"{name}-MIN_NUM_FORMS": "0",
                 f"{name}-MAX_NUM_FORMS": "1000"}  # fmt: skip
    return data | values


@pytest.mark.parametrize("superuser", [False, True])
def test_publish_button_only_saves_draft(draft, client, create_staff_user, superuser):
    user = factories.UserFactory(is_superuser=True) if superuser else create_staff_user(Role.EDITOR_IN_CHIEF)
    client.force_login(user)
    url = reverse("wagtailadmin_pages:edit", args=[draft.page_id])
    assert 'name="action-publish"' not in client.get(url).text
    client.post(url, form(title="Autre", slug="autre", **{"action-publish": "1"}))
    assert Page.objects.get(pk=draft.page_id).draft_title == "Autre"
    assert not is_live(draft)


def test_bulk_publish_skips_guideline(draft, client):
    client.force_login(factories.UserFactory(is_superuser=True))
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "publish"])
    client.post(f"{url}?id={draft.page_id}&next=/admin/", {"include_descendants": "on"})
    assert not is_live(draft)
    index = draft.page.get_parent()
    client.post(f"{url}?id={index.pk}&next=/admin/", {"include_descendants": "on"})
    assert not is_live(draft)


def test_publishing_revision_from_code_is_rejected(draft):
    revision = draft.page.get_latest_revision()
    with pytest.raises(PermissionDenied):
        revision.publish()
    with pytest.raises(PermissionDenied):
        revision.publish(skip_permission_checks=True)
    with pytest.raises(PermissionDenied):
        PublishPageRevisionAction(revision).execute(skip_permission_checks=True)
    assert not is_live(draft)


def test_scheduled_publication_is_skipped_without_blocking_others(draft, site):
    page = draft.page.get_latest_revision_as_object()
    page.go_live_at = timezone.now() - timedelta(hours=1)
    revision = page.save_revision()
    Revision.objects.filter(pk=revision.pk).update(approved_go_live_at=page.go_live_at)
    other = site.missions
    other.title = "Missions de demain"
    other.go_live_at = timezone.now() - timedelta(minutes=1)
    later = other.save_revision()
    Revision.objects.filter(pk=later.pk).update(approved_go_live_at=other.go_live_at)
    call_command("publish_scheduled", verbosity=0)
    assert not is_live(draft)
    assert Page.objects.get(pk=other.pk).title == "Missions de demain"


def test_completing_reviews_does_not_publish(draft):
    assert knowledge_factories.complete_reviews(draft).state == "external_review"
    assert WorkflowState.objects.get().status == WorkflowState.STATUS_APPROVED
    assert not is_live(draft)


def test_site_approval_workflow_cannot_start_on_guideline(draft, client, create_staff_user):
    """The submit button is hidden, and posting its action anyway starts no workflow."""
    client.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    url = reverse("wagtailadmin_pages:edit", args=[draft.page_id])
    assert 'name="action-submit"' not in client.get(url).text
    client.post(url, form(title="Autre", slug="autre", **{"action-submit": "1"}))
    assert not WorkflowState.objects.exists()


def test_copy_and_alias_of_published_guideline_are_not_live(site):
    page = GuidelinePage.objects.get(pk=knowledge_factories.create_published_guideline(site).page_id)
    copy = page.copy(update_attrs={"slug": "copie", "title": "Copie"}, keep_live=False)
    assert not copy.live
    assert knowledge_factories.get_guideline_status(copy).state == "drafting"
    alias = page.create_alias(update_slug="alias")
    assert not Page.objects.get(pk=alias.pk).live


def test_text_is_locked_during_review(draft, client, create_staff_user):
    user = create_staff_user(Role.EDITOR_IN_CHIEF)
    draft.page.save_revision(user=user)
    reviews.submit(lifecycle=draft, user=user)
    client.force_login(user)
    url = reverse("wagtailadmin_pages:edit", args=[draft.page_id])
    before = Page.objects.get(pk=draft.page_id).latest_revision_id
    response = client.post(url, form(title="Glissé après coup", slug=draft.page.slug))
    assert Page.objects.get(pk=draft.page_id).latest_revision_id == before
    assert response.status_code == 200


def test_published_guideline_cannot_be_unpublished_or_deleted(site, client):
    status = knowledge_factories.create_published_guideline(site)
    client.force_login(factories.UserFactory(is_superuser=True))
    for name in ("unpublish", "delete", "copy"):
        client.post(reverse(f"wagtailadmin_pages:{name}", args=[status.page_id]), {"new_slug": "x"})
    assert is_live(status)
    index = knowledge_factories.get_or_create_index(site)
    client.post(reverse("wagtailadmin_pages:unpublish", args=[index.pk]), {"include_descendants": "on"})
    assert is_live(status)


def test_validated_guideline_cannot_be_deleted(site, client):
    """Once the page is deleted, nothing would protect its files from changes."""
    status = knowledge_factories.validate_draft(knowledge_factories.create_draft(site))
    client.force_login(factories.UserFactory(is_superuser=True))
    client.post(reverse("wagtailadmin_pages:delete", args=[status.page_id]))
    assert GuidelinePage.objects.filter(pk=status.page_id).exists()


def test_ancestor_of_published_guideline_cannot_be_removed(site, client):
    status = knowledge_factories.create_published_guideline(site)
    client.force_login(factories.UserFactory(is_superuser=True))
    index = knowledge_factories.get_or_create_index(site)
    section = publish(site.home, StandardPage(title="Ressources", slug="ressources"))
    index.move(section, pos="last-child")
    section.refresh_from_db()
    client.post(reverse("wagtailadmin_pages:delete", args=[index.pk]))
    response = client.post(reverse("wagtailadmin_pages:delete", args=[section.pk]), follow=True)
    assert "contient un référentiel relu, validé ou publié" in response.text
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "delete"])
    client.post(f"{url}?id={section.pk}")
    assert GuidelinePage.objects.filter(pk=status.page_id).exists()
    assert status.page.versions.exists()


def test_old_revision_cannot_be_republished(site):
    status = knowledge_factories.publish_next_version(knowledge_factories.create_published_guideline(site))
    first = Revision.objects.page_revisions().filter(object_id=str(status.page_id)).order_by("pk").first()
    with pytest.raises(PermissionDenied):
        first.publish()
    page = GuidelinePage.objects.get(pk=status.page_id)
    assert page.introduction == "La version suivante."


@pytest.mark.parametrize("action", ["approve", "reject"])
def test_wagtail_workflow_view_also_updates_state(draft, client, create_staff_user, action):
    """The editor in chief approves or rejects from Wagtail's list of pages awaiting review."""
    client.force_login(create_staff_user(Role.EDITOR_IN_CHIEF))
    reviews.submit(lifecycle=draft)
    task = WorkflowState.objects.get().current_task_state
    url = reverse("wagtailadmin_pages:workflow_action", args=[draft.page_id, action, task.pk])
    if action == "approve":
        client.post(url)
        assert knowledge_factories.get_guideline_status(draft.page).state == "internal_review"
        review = reviews.request_review(lifecycle=draft, stage="internal", person=factories.create_person())
        record_answer(request=review, values={"answer": "favourable"})
    client.post(url, {"comment": "Vu"})
    expected = {"approve": "external_review", "reject": "drafting"}[action]
    assert knowledge_factories.get_guideline_status(draft.page).state == expected
