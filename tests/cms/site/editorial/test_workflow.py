"""Tests of the editorial workflow: submission, approval and change requests."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import Group
from django.contrib.messages import get_messages
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone
from wagtail.models import PageSubscription, Workflow

from cms.backoffice.roles import Role
from cms.ops.jobs import registry
from cms.site.pages.models import NewsPage
from tests.cms.mail.helpers import get_emails_to
from tests.factories import UserFactory
from tests.public_site import add_page

pytestmark = pytest.mark.django_db


@pytest.fixture
def officer(create_staff_user):
    return create_staff_user(Role.COMMUNICATION_OFFICER, email="anais@reseau.invalid", first_name="Anaïs",
                 last_name="Mazars")  # fmt: skip


@pytest.fixture
def editor(create_staff_user):
    return create_staff_user(Role.EDITOR_IN_CHIEF, email="aline@reseau.invalid", first_name="Aline")


@pytest.fixture
def draft(site, officer):
    page = add_page(
        site.news, NewsPage(title="Une journée pour tous", slug="journee", live=False, owner=officer)
    )
    page.save_revision(user=officer)
    return page


def submit_page_form(client, page, **action):
    """Submit the page editor's form with the given action button."""
    form = {
        "title": page.title,
        "slug": page.slug,
        "published_on": "2026-03-01",
        "summary": "",
        "audience": "everyone",
        "owner": page.owner_id or "",
        "body-count": 0,
        "comments-TOTAL_FORMS": 0,
        "comments-INITIAL_FORMS": 0,
    }
    return client.post(reverse("wagtailadmin_pages:edit", args=[page.pk]), form | action)


def approve(client, page, **changes):
    """Submit the editor with the « Approuver » button, optionally changing some fields."""
    return submit_page_form(
        client, page, **{"action-workflow-action": "true", "workflow-action-name": "approve"} | changes
    )


def get_flash_messages(answer):
    return [str(message).strip() for message in get_messages(answer.wsgi_request)]


def submit(client, page):
    return submit_page_form(client, page, **{"action-submit": "1"})


def decide(client, page, action, **data):
    state = page.current_workflow_task_state
    url = reverse("wagtailadmin_pages:workflow_action", args=[page.pk, action, state.pk])
    return client.post(url, data)


def test_workflow_covers_whole_site(site):
    assert site.home.get_workflow().name == "Comité de rédaction"
    (task,) = site.home.get_workflow().tasks
    assert [group.name for group in task.specific.groups.all()] == [Role.EDITOR_IN_CHIEF.label]
    assert Workflow.objects.active().count() == 1


def test_author_can_submit_but_not_publish(client, officer, editor, draft):
    client.force_login(officer)
    text = client.get(reverse("wagtailadmin_pages:edit", args=[draft.pk])).text
    assert "action-publish" not in text
    assert "action-submit" in text
    submit_page_form(client, draft, **{"action-publish": "1"})
    draft.refresh_from_db()
    assert not draft.live


def test_approve_is_main_button_but_not_activated_by_enter_key(client, officer, editor, draft):
    client.force_login(officer)
    submit(client, draft)
    client.force_login(editor)
    menu = client.get(reverse("wagtailadmin_pages:edit", args=[draft.pk])).context["action_menu"]
    assert (menu.default_item.name, menu.default_item.launch_modal) == ("approve", False)
    assert menu.render_html().partition("<button")[2].startswith(' type="submit" hidden>')


def test_submission_emails_approver_but_not_superuser(client, officer, editor, draft):
    UserFactory(email="machine@reseau.invalid", is_superuser=True)
    client.force_login(officer)
    submit(client, draft)
    (message,) = get_emails_to("aline@reseau.invalid")
    assert message.subject == "À relire : Une journée pour tous"
    assert "Bonjour Aline" in message.text
    assert "Anaïs Mazars vous demande" in message.text
    assert f"http://testserver/admin/pages/{draft.pk}/edit/" in message.text
    assert "Une journée pour tous" in message.html
    assert "<style>" in message.html, "the frame of every e-mail"
    assert get_emails_to("machine@reseau.invalid") == []


def test_approval_publishes_page_and_notifies_author(client, officer, editor, draft):
    client.force_login(officer)
    submit(client, draft)
    client.force_login(editor)
    decide(client, draft, "approve")
    draft.refresh_from_db()
    assert draft.live
    (message,) = get_emails_to("anais@reseau.invalid")
    assert message.subject == "Publiée : Une journée pour tous"
    assert draft.full_url in message.text


def test_approval_from_editor_saves_no_new_revision(client, officer, editor, draft):
    client.force_login(officer)
    submit(client, draft)
    draft.refresh_from_db()
    submitted = draft.latest_revision
    client.force_login(editor)
    response = approve(client, draft)
    draft.refresh_from_db()
    assert draft.live
    assert "La page est approuvée et publiée." in get_flash_messages(response)
    assert draft.latest_revision == submitted == draft.live_revision
    assert len(get_emails_to("aline@reseau.invalid")) == 1, "asked once"


def test_page_changed_since_editor_opened_is_not_approved(client, officer, editor, draft):
    opened_revision = draft.save_revision()
    client.force_login(officer)
    submit(client, draft)
    client.force_login(editor)
    response = approve(client, draft, loaded_revision_id=opened_revision.pk)
    draft.refresh_from_db()
    assert not draft.live
    assert any("La page n’a pas été approuvée" in message for message in get_flash_messages(response))
    reloaded_revision_id = draft.latest_revision_id
    draft.save_revision(user=editor)
    approve(client, draft, loaded_revision_id=reloaded_revision_id)
    draft.refresh_from_db()
    assert draft.live, "a correction that saved itself is the approver's own"


def test_scheduled_approval_shows_go_live_date(client, officer, editor, draft):
    schedule = {"go_live_at": "2030-01-02 09:30"}
    client.force_login(officer)
    submit_page_form(client, draft, **{"action-submit": "1"} | schedule)
    client.force_login(editor)
    response = approve(client, draft, **schedule)
    draft.refresh_from_db()
    assert not draft.live
    assert "La page est approuvée. Elle sera publiée le 2 janvier 2030 à 9 h 30." in get_flash_messages(
        response
    )


@pytest.mark.parametrize("when", [{}, {"go_live_at": "2030-01-02 09:30"}])
def test_submitter_cannot_overwrite_approved_revision(client, officer, editor, draft, when):
    client.force_login(officer)
    submit_page_form(client, draft, **{"action-submit": "1"} | when)
    client.force_login(editor)
    approve(client, draft, **when)
    approved = draft.revisions.latest("pk")
    client.force_login(officer)
    submit_page_form(client, draft, summary="Autre chose.", overwrite_revision_id=approved.pk)
    approved_revision = draft.revisions.get(pk=approved.pk)
    assert (approved_revision.content, approved_revision.approved_go_live_at) == (
        approved.content,
        approved.approved_go_live_at,
    )
    assert draft.revisions.latest("pk").content["summary"] == "Autre chose."


@pytest.mark.parametrize("saved_first", [False, True])
def test_approval_with_edits_publishes_the_edits(client, officer, editor, draft, saved_first):
    client.force_login(officer)
    submit(client, draft)
    client.force_login(editor)
    corrected = {"summary": "Une faute de moins."}
    if saved_first:
        submit_page_form(client, draft, **corrected)
    approve(client, draft, **corrected)
    draft.refresh_from_db()
    assert draft.live
    assert draft.summary == "Une faute de moins."
    assert len(get_emails_to("aline@reseau.invalid")) == 1, "asked once"


def test_text_changed_by_another_user_needs_new_approval(client, create_staff_user, officer, editor, draft):
    """An approval applies only to the revision that the approver read."""
    client.force_login(officer)
    submit(client, draft)
    reviewed_task_state = draft.current_workflow_task_state
    draft.summary = "Changé par une collègue."
    draft.save_revision(user=create_staff_user(Role.EDITOR_IN_CHIEF))
    reviewed_task_state.approve(user=editor)
    draft.refresh_from_db()
    assert not draft.live
    draft.current_workflow_task_state.approve(user=editor)
    draft.refresh_from_db()
    assert draft.live


def test_rejection_keeps_page_unpublished_and_emails_comment(client, officer, editor, draft):
    client.force_login(officer)
    submit(client, draft)
    client.force_login(editor)
    decide(client, draft, "reject", comment="Citez la source.")
    draft.refresh_from_db()
    assert not draft.live
    (message,) = get_emails_to("anais@reseau.invalid")
    assert message.subject == "À revoir : Une journée pour tous"
    assert "Citez la source." in message.text


def test_title_markup_is_escaped(client, officer, editor, draft):
    draft.title = draft.draft_title = "R&D <b>forte</b>"
    draft.save_revision(user=officer)
    client.force_login(officer)
    submit(client, draft)
    (message,) = get_emails_to("aline@reseau.invalid")
    assert message.subject == "À relire : R&D <b>forte</b>"
    assert "R&D <b>forte</b>" in message.text
    assert "<b>forte" not in message.html


def test_scheduled_page_is_published_automatically(client, site, officer, editor, draft):
    later = timezone.now() + timedelta(hours=2)
    draft.go_live_at = later
    draft.save_revision(user=officer)
    draft.get_workflow().start(draft, officer)
    draft.current_workflow_task_state.approve(user=editor)
    draft.refresh_from_db()
    assert not draft.live
    (message,) = get_emails_to("anais@reseau.invalid")
    assert message.subject == "Approuvée : Une journée pour tous"
    assert "publish_scheduled" in {job.name for job in registry.get_jobs()}
    revision = draft.latest_revision
    past = timezone.now() - timedelta(minutes=1)
    revision.approved_go_live_at = past
    revision.content["go_live_at"] = past.isoformat()
    revision.save()
    call_command("publish_scheduled")
    assert client.get("/actualites/journee/").status_code == 200


@pytest.mark.parametrize("role", [Role.COMMUNICATION_OFFICER, Role.TRAINING_MANAGER])
def test_other_users_cannot_approve(client, create_staff_user, officer, draft, role):
    client.force_login(officer)
    submit(client, draft)
    client.force_login(create_staff_user(role))
    decide(client, draft, "approve")
    draft.refresh_from_db()
    assert not draft.live


@pytest.mark.parametrize("then", [Role.COMMUNICATION_OFFICER, Role.TRAINING_MANAGER, None])
def test_author_is_notified_only_while_allowed_to_edit_pages(client, draft, officer, editor, then):
    client.force_login(officer)
    submit(client, draft)
    PageSubscription.objects.update_or_create(
        page=draft, user=officer, defaults={"comment_notifications": True}
    )
    officer.groups.set(Group.objects.filter(name=then and then.label))
    client.force_login(editor)
    comment = {
        "text": "Pas avant le CA",
        "contentpath": "title",
        "replies-TOTAL_FORMS": 0,
        "replies-INITIAL_FORMS": 0,
    }
    form = {f"comments-0-{name}": value for name, value in comment.items()} | {"comments-TOTAL_FORMS": 1}
    assert submit_page_form(client, draft, **form).status_code == 302
    decide(client, NewsPage.objects.get(pk=draft.pk), "reject", comment="À revoir")
    assert len(get_emails_to(officer.email)) == (2 if then == Role.COMMUNICATION_OFFICER else 0)
