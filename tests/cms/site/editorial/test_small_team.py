"""Tests of publishing without approval, and of editing scheduled pages."""

from datetime import timedelta

import pytest
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from cms.backoffice import first_steps
from cms.backoffice.roles import Role
from cms.site.editorial.models import PublishingRules
from cms.site.pages.models import NewsPage
from tests.cms.site.editorial.test_workflow import submit_page_form
from tests.factories import UserFactory
from tests.public_site import add_page
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

LATER = "2030-01-02 08:00"


@shared_fixture
def draft(site):
    """Return an unpublished news page that has no publication date yet."""
    return add_page(site.news, NewsPage(title="Une journée pour tous", slug="journee", live=False))


def publishes(client, page, **fields):
    """Submit the editor with the « Publier » button and return whether the page is live."""
    submit_page_form(client, page, **{"published_on": "", "action-publish": "1"} | fields)
    page.refresh_from_db()
    return page.live


def get_first_steps(user):
    return {status.step.title: status.is_done for status in first_steps.get_steps(user)}


def test_publishing_without_approval_can_be_enabled_and_disabled(client, create_staff_user, site, draft):
    officer = create_staff_user(Role.COMMUNICATION_OFFICER, first_name="Anaïs", last_name="Mazars")
    administrator = UserFactory(is_superuser=True)
    settings_url = f"/admin/settings/editorial/publishingrules/{PublishingRules.load().pk}/"
    client.force_login(administrator)
    assert not get_first_steps(administrator)["Définir les droits de publication"]
    assert "Anaïs Mazars" in client.get(settings_url).text
    client.force_login(officer)
    assert not publishes(client, draft)

    client.force_login(administrator)
    client.post(settings_url, {"reviewed_by": "nobody"})
    assert get_first_steps(administrator)["Définir les droits de publication"]
    client.force_login(officer)
    assert "Pages sans responsable" in client.get("/admin/").text, "what nobody else sees to"
    assert publishes(client, draft)

    client.force_login(administrator)
    client.post(settings_url, {"reviewed_by": "another"})
    client.force_login(officer)
    assert "action-publish" not in client.get(reverse("wagtailadmin_pages:edit", args=[draft.pk])).text


def test_scheduled_item_is_editable_and_dated_by_go_live(client, create_staff_user, draft):
    client.force_login(create_staff_user(Role.EDITOR_IN_CHIEF))
    assert not publishes(client, draft, go_live_at=LATER)
    edit_url = reverse("wagtailadmin_pages:edit", args=[draft.pk])
    assert "sera publiée le 2 janvier 2030 à 8" in client.get(edit_url).text
    first_scheduled_revision = draft.scheduled_revision

    submit_page_form(client, draft, published_on="", summary="Sans faute.", go_live_at=LATER)
    assert "la version précédente sera publiée" in client.get(edit_url).text
    assert NewsPage.objects.get().scheduled_revision == first_scheduled_revision
    publishes(client, draft, summary="Sans faute.", go_live_at=LATER)

    revision = NewsPage.objects.get().scheduled_revision
    past = timezone.now() - timedelta(minutes=1)
    revision.approved_go_live_at = past
    revision.content["go_live_at"] = past.isoformat()
    revision.save()
    call_command("publish_scheduled")
    page = NewsPage.objects.get()
    assert (page.live, page.summary, page.published_on) == (True, "Sans faute.", timezone.localdate())


def test_locked_scheduled_page_stays_locked_for_others(client, create_staff_user, draft):
    editor = create_staff_user(Role.EDITOR_IN_CHIEF)
    other = create_staff_user(Role.EDITOR_IN_CHIEF)
    client.force_login(editor)
    publishes(client, draft, go_live_at=LATER)
    client.post(reverse("wagtailadmin_pages:lock", args=[draft.pk]))
    page = NewsPage.objects.get()
    assert page.locked
    assert not page.permissions_for_user(editor).page_locked()
    assert page.permissions_for_user(other).page_locked()
