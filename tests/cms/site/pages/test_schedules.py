"""Tests that scheduling keeps a live page online, and that no schedule is dropped unannounced."""

from datetime import timedelta

import pytest
from django.contrib.messages import get_messages
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone
from wagtail.models import Page, PageLogEntry, Revision

from cms.backoffice.models import DeletedRecord
from cms.backoffice.roles import Role
from cms.backoffice.trash import services as trash
from cms.mail.models import Message
from cms.site.pages.models import StandardPage
from tests.clock import advance_clock
from tests.factories import UserFactory
from tests.public_site import add_page

pytestmark = pytest.mark.django_db

DAY = timedelta(days=1)


def reload(page):
    return StandardPage.objects.get(pk=page.pk)


def publish_in_editor(client, page, *, version=None, **fields):
    """Click « Publier » in the editor, or on a version of the history, and return the messages."""
    form = {"title": page.title, "slug": page.slug, "audience": "everyone", "body-count": 0}
    url = reverse("wagtailadmin_pages:edit", args=[page.pk])
    if version:
        url = reverse("wagtailadmin_pages:revisions_revert", args=[page.pk, version.pk])
    response = client.post(url, form | fields | {"action-publish": "1"})
    assert response.status_code == 302
    return " ".join(map(str, get_messages(response.wsgi_request)))


@pytest.fixture
def author(create_staff_user):
    return create_staff_user(Role.COMMUNICATION_OFFICER)


@pytest.fixture
def scheduled(site, author):
    """Return a live page that was created by code, with a version scheduled in ten days."""
    draft = reload(site.legal)
    draft.introduction = "Demain"
    draft.go_live_at = timezone.now() + 10 * DAY
    draft.save_revision(user=author).publish()
    return reload(draft)


def test_page_created_by_code_stays_online_when_a_change_is_scheduled(site, editor_client):
    publish_in_editor(editor_client, site.legal, introduction="Demain", go_live_at="2090-01-20 08:00")
    page = reload(site.legal)
    assert (page.live, page.introduction, page.scheduled_revision.content["introduction"]) == (
        True,
        "",
        "Demain",
    )
    history = editor_client.get(reverse("wagtailadmin_pages:history", args=[page.pk]))
    assert f"revisions/{page.live_revision_id}/revert" in history.text


def test_page_stays_online_when_a_draft_saved_before_the_upgrade_is_scheduled(site):
    draft = reload(site.legal)
    draft.go_live_at = timezone.now() + DAY
    Page.save_revision(draft)
    Page.objects.get(pk=draft.pk).get_latest_revision().publish()
    assert reload(draft).live and reload(draft).scheduled_revision


def test_page_stays_online_when_its_first_version_is_scheduled(site, editor_client):
    first = site.missions.revisions.get()
    publish_in_editor(editor_client, site.missions, version=first, go_live_at="2090-01-20 08:00")
    assert reload(site.missions).live


def test_new_page_with_a_date_is_not_online(site, editor_client):
    form = {"title": "Neuve", "slug": "neuve", "audience": "everyone", "body-count": 0, "action-publish": "1"}
    url = reverse("wagtailadmin_pages:add", args=["pages", "standardpage", site.home.pk])
    editor_client.post(url, form | {"go_live_at": "2090-01-20 08:00"})
    page = Page.objects.get(slug="neuve")
    assert page.scheduled_revision and not page.live


def test_editor_of_the_published_version_says_that_the_schedule_is_kept(scheduled, editor_client):
    url = reverse("wagtailadmin_pages:revisions_revert", args=[scheduled.pk, scheduled.live_revision_id])
    assert "conserve la version programmée" in editor_client.get(url).text
    url = reverse("wagtailadmin_pages:edit", args=[scheduled.pk])
    assert "remplace la version programmée" in editor_client.get(url).text


def test_correcting_the_published_version_keeps_the_schedule(scheduled, editor_client):
    answer = publish_in_editor(editor_client, scheduled, version=scheduled.live_revision, introduction="Vite")
    assert "sera toujours publiée le" in answer
    page = reload(scheduled)
    assert (page.introduction, page.get_latest_revision_as_object().introduction) == ("Vite", "Demain")
    advance_clock(11 * DAY)
    call_command("publish_scheduled")
    assert reload(page).introduction == "Demain"
    assert not Message.objects.exists()


def test_expiry_keeps_the_next_version(scheduled):
    Page.objects.filter(pk=scheduled.pk).update(expire_at=timezone.now() + DAY)
    for days, is_live in ((2, False), (9, True)):
        advance_clock(days * DAY)
        call_command("publish_scheduled")
        assert reload(scheduled).live is is_live


def test_deleting_a_parent_names_the_schedules_below_it(site, client, author):
    author.is_superuser = True
    author.save()
    client.force_login(author)
    child = add_page(site.legal, StandardPage(title="Bientôt", live=False, go_live_at=timezone.now() + DAY))
    child.save_revision().publish()
    in_bulk = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "delete"])
    for url in (reverse("wagtailadmin_pages:delete", args=[site.legal.pk]), f"{in_bulk}?id={site.legal.pk}"):
        assert "Bientôt\xa0», sa publication programmée" in client.get(url).text


def publish_now(client, page):
    return publish_in_editor(client, page)


def move_date(client, page):
    return publish_in_editor(client, page, go_live_at="2090-01-20 08:00")


def post(client, url, **form):
    return " ".join(map(str, get_messages(client.post(url, form).wsgi_request)))


def unpublish(client, page):
    url = reverse("wagtailadmin_pages:unpublish", args=[page.pk])
    assert "n’aura pas lieu" in client.get(url).text
    return post(client, url)


def act_in_bulk(action):
    def act(client, page):
        page.save_revision()
        url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", action])
        return post(client, f"{url}?id={page.pk}&next=/admin/")

    return act


def approve(client, page):
    page.save_revision()
    state = page.get_workflow().start(page, UserFactory()).current_task_state
    return post(client, reverse("wagtailadmin_pages:workflow_action", args=[page.pk, "approve", state.pk]))


def publish_by_code(client, page):
    page.save_revision().publish()


def restore_too_late(client, page):
    trash.copy_to_trash(record=page, user=None)
    reload(page).delete()
    advance_clock(11 * DAY)
    trash.restore(record=DeletedRecord.objects.get(), user=UserFactory(is_superuser=True))


@pytest.mark.parametrize(
    "cancel",
    [
        publish_now,
        move_date,
        unpublish,
        act_in_bulk("publish"),
        act_in_bulk("unpublish"),
        approve,
        publish_by_code,
        restore_too_late,
    ],
)
def test_cancelled_schedule_is_announced(scheduled, author, editor_client, cancel):
    revision = scheduled.scheduled_revision
    answer = cancel(editor_client, scheduled)
    assert answer is None or "est annulée" in answer
    assert Revision.objects.get(pk=revision.pk).approved_go_live_at is None
    assert Message.objects.get(kind="pages.schedule_cancelled").address == author.email
    assert PageLogEntry.objects.get(action="wagtail.schedule.cancel").revision == revision


def delete(client, page):
    post(client, reverse("wagtailadmin_pages:delete", args=[page.pk]))


def delete_parent(client, page):
    parent = add_page(page.get_parent(), StandardPage(title="Dossier", slug="dossier"))
    page.move(parent, pos="last-child")
    client.force_login(UserFactory(is_superuser=True))
    delete(client, parent)


@pytest.mark.parametrize("remove", [delete, delete_parent, act_in_bulk("delete")])
def test_author_is_notified_when_a_scheduled_page_is_deleted(scheduled, author, editor_client, remove):
    remove(editor_client, scheduled)
    assert not Page.objects.filter(pk=scheduled.pk).exists()
    email = Message.objects.get(kind="pages.schedule_cancelled")
    assert email.address == author.email
    assert reverse("trash:index") in email.text
