"""Bulk actions: "select all" applies only to the filtered list."""

from datetime import timedelta

import pytest
from django.apps import apps
from django.contrib.auth.models import Group, Permission
from django.core.files.base import ContentFile
from django.urls import reverse
from wagtail.admin.views.bulk_action.registry import bulk_action_registry
from wagtail.documents import get_document_model
from wagtail.images import get_image_model
from wagtail.models import Collection, GroupPagePermission, Page

from association.people.models import User
from cms.backoffice.bulk_actions import CheckedBulkAction
from cms.site.pages.models import HomePage, NewsIndexPage, NewsPage, StandardPage
from tests import factories
from tests.association.people.accounts.helpers import reauthenticate
from tests.cms.backoffice.helpers import get_messages_text
from tests.images import make_image_file
from tests.project.crawl import skip_rendering
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@pytest.fixture
def superuser(client):
    user = factories.UserFactory(is_superuser=True)
    client.force_login(user)
    return user


@shared_fixture
def news():
    """A section of five pages, three of them older than a month."""
    home = Page.objects.get(depth=1).add_child(instance=HomePage(title="Accueil", slug="accueil-essai"))
    index = home.add_child(instance=NewsIndexPage(title="Actualités", slug="actualites"))
    for number in range(5):
        page = index.add_child(instance=NewsPage(title=f"Nouvelle {number}", slug=f"nouvelle-{number}"))
        revised_at = factories.now() - timedelta(days=60 if number < 3 else 1)
        Page.objects.filter(pk=page.pk).update(latest_revision_created_at=revised_at)
    return index


def get_bulk_action_titles(client, model, action, **asked):
    """Return the titles listed on the confirmation page of a bulk action."""
    label = model._meta
    url = reverse("wagtail_bulk_action", args=[label.app_label, label.model_name, action])
    with skip_rendering():
        response = client.get(url, {"id": "all", **asked})
    return (
        {str(row["item"]) for row in response.context_data["items"]} if response.status_code == 200 else set()
    )


def test_bulk_unpublish_applies_only_to_filtered_pages(client, superuser, news):
    """The query string is the one that Wagtail sends from a section filtered by date."""
    since = f"{factories.today() - timedelta(days=10)}"
    params = {"childOf": news.pk, "latest_revision_created_at_from": since}
    assert get_bulk_action_titles(client, Page, "unpublish", **params) == {"Nouvelle 3", "Nouvelle 4"}
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "unpublish"])
    client.post(f"{url}?childOf={news.pk}&id=all&latest_revision_created_at_from={since}")
    assert set(NewsPage.objects.live().values_list("title", flat=True)) == {
        "Nouvelle 0", "Nouvelle 1", "Nouvelle 2",
    }  # fmt: skip


def test_item_added_after_confirmation_page_requires_new_confirmation(client, superuser, news):
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "unpublish"])
    news.get_children().exclude(title="Nouvelle 0").delete()
    news.refresh_from_db()
    confirmation = client.get(url, {"id": "all", "childOf": news.pk})
    news.add_child(instance=NewsPage(title="Depuis", slug="depuis"))
    second_confirmation = client.post(confirmation.context["submit_url"], follow=True)
    assert "La liste a changé" in second_confirmation.text and NewsPage.objects.live().count() == 2
    client.post(second_confirmation.context["submit_url"])
    assert not NewsPage.objects.live().exists()


def test_bulk_publish_skips_alias(client, superuser, news):
    alias = news.get_first_child().specific.create_alias(update_slug="copie")
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "publish"])
    assert "Alias à publier depuis" in get_messages_text(client.post(f"{url}?id={alias.pk}&next=/admin/"))


def test_bulk_move_includes_descendants_and_rejects_slug_clash(client, superuser, news):
    home = news.get_parent()
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "move"])
    source, destination = (
        home.add_child(instance=StandardPage(title=title)) for title in ("Ici", "Ailleurs")
    )
    child = source.add_child(instance=StandardPage(title="Ici"))
    same_slug_page = home.add_child(instance=StandardPage(title="Autre")).add_child(
        instance=StandardPage(title="Ici")
    )
    refused = client.post(
        f"{url}?id={source.pk}&id={same_slug_page.pk}", {"chooser": destination.pk}, follow=True
    )
    assert "la même adresse" in refused.text
    client.post(f"{url}?id={source.pk}&id={child.pk}", {"chooser": destination.pk})
    assert Page.objects.get(pk=child.pk).url_path.endswith("/ailleurs/ici/ici/")


@pytest.mark.parametrize("action", ["delete", "publish", "unpublish", "move"])
@pytest.mark.search_index
def test_page_bulk_actions_respect_list_filters(client, superuser, news, action):
    own_page = NewsPage.objects.get(slug="nouvelle-1")
    Page.objects.filter(pk=own_page.pk).update(owner=superuser, live=action != "publish")
    assert get_bulk_action_titles(client, Page, action, childOf=news.pk, owner=superuser.pk) == {"Nouvelle 1"}
    assert len(get_bulk_action_titles(client, Page, "move", childOf=news.pk)) == 5
    search = reverse("wagtailadmin_pages:search")
    assert get_bulk_action_titles(client, Page, "move", next=f"{search}?q=Nouvelle", q="Nouvelle 4") == {
        "Nouvelle 4"
    }


def test_file_bulk_actions_respect_list_filters(client, superuser):
    """Images and documents are both filtered by collection."""
    collection = Collection.get_first_root_node().add_child(name="Affiches")
    for model, file, url_name in (
        (get_image_model(), make_image_file(), "wagtailimages:index"),
        (get_document_model(), ContentFile(b"%PDF-1.4", name="essai.pdf"), "wagtaildocs:index"),
    ):
        model.objects.create(title="Ailleurs", file=file)
        model.objects.create(title="Ici", file=file, collection=collection)
        path = reverse(url_name)
        for action in ("delete", "add_tags", "add_to_collection"):
            params = {"collection_id": collection.pk, "next": f"{path}?collection_id={collection.pk}"}
            assert get_bulk_action_titles(client, model, action, childOf=collection.pk, **params) == {"Ici"}
            assert get_bulk_action_titles(client, model, action, next=path) == {"Ici", "Ailleurs"}
            assert get_bulk_action_titles(client, model, action) == set(), "which list it was is not known"


def test_account_bulk_actions_respect_list_filters(client, superuser):
    other = factories.UserFactory(first_name="Lucie", last_name="Serres", is_active=False)
    path = reverse("wagtailusers_users:index")
    assert get_bulk_action_titles(
        client, User, "set_active_state", next=f"{path}?is_active=false", is_active="false"
    ) == {str(other)}


def test_filters_of_one_list_do_not_apply_to_another(client, superuser, news):
    assert get_bulk_action_titles(client, Page, "move", next=reverse("wagtailimages:index")) == set()


@pytest.mark.parametrize("asked", [{"id": "zz"}, {"id": "9" * 30}, {"id": "all", "childOf": "zz"}])
def test_invalid_selection_returns_404(client, superuser, asked):
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "delete"])
    assert client.get(url, asked).status_code == 404


def test_denied_items_are_named_only_if_listed(client, news):
    """An editor adds the ID of another section's draft to her selection."""
    draft = news.get_parent().add_child(instance=NewsIndexPage(title="Secret", slug="secret", live=False))
    editors = Group.objects.create(name="Actualités")
    editors.permissions.add(Permission.objects.get(codename="access_admin"))
    GroupPagePermission.objects.create(group=editors, page=news, permission_type="change")
    editor = factories.UserFactory()
    editor.groups.add(editors)
    client.force_login(editor)
    own_draft, published = news.get_children()[:2]
    Page.objects.filter(pk=own_draft.pk).update(live=False)
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "delete"])
    params = {
        "id": [own_draft.pk, published.pk, draft.pk],
        "next": reverse("wagtailadmin_explore", args=[news.pk]),
    }
    assert [row["item"].title for row in client.get(url, params).context["items_with_no_access"]] == [
        published.title
    ]


@pytest.mark.parametrize("ticked", ["the page", "its section"])
def test_bulk_publish_skips_draft_locked_by_colleague(client, superuser, news, ticked):
    draft = NewsPage.objects.first()
    Page.objects.filter(pk=draft.pk).update(live=False, locked=True, locked_by=factories.UserFactory())
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "publish"])
    url += f"?id={(draft if ticked == 'the page' else news).pk}&next=/admin/"
    assert "à déverrouiller" in get_messages_text(client.post(url, {"include_descendants": "on"}))
    assert not Page.objects.get(pk=draft.pk).live


def test_superuser_cannot_bulk_assign_role_to_self(client, superuser):
    """The role would remain after they lose superuser status."""
    reauthenticate(client)
    role = Group.objects.first()
    edit_url = reverse("wagtailusers_users:edit", args=[superuser.pk])
    bulk_url = reverse("wagtail_bulk_action", args=["people", "user", "assign_role"])
    form_data = {
        "email": superuser.email,
        "first_name": "A",
        "last_name": "B",
        "groups": role.pk,
        "role": role.pk,
    }
    for url in (edit_url, f"{bulk_url}?id={superuser.pk}"):
        assert client.post(url, form_data).url == reverse("wagtailadmin_account")
    assert not superuser.groups.exists()


def test_bulk_publish_skips_draft_changed_after_confirmation(client, superuser, news):
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "publish"])
    page = NewsPage.objects.first()
    confirmation = client.get(url, {"id": page.pk})
    page.title = "Glissé depuis"
    page.save_revision(clean=False)
    assert "La liste a changé" in client.post(confirmation.context["submit_url"], follow=True).text
    assert not NewsPage.objects.filter(title="Glissé depuis").exists()


def test_bulk_publish_skips_changed_descendant_draft(client, superuser, news):
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "publish"])
    page = NewsPage.objects.first()
    page.unpublish()
    confirmation = client.get(url, {"id": page.get_parent().pk})
    page.save_revision(clean=False)
    response = client.post(confirmation.context["submit_url"], {"include_descendants": "on"}, follow=True)
    assert "La liste a changé" in response.text


def test_every_registered_bulk_action_is_limited_to_the_filtered_list():
    """An action that a new version of Wagtail adds must join WAGTAIL_ACTIONS."""
    for model in apps.get_models():
        actions = bulk_action_registry.get_bulk_actions_for_model(
            model._meta.app_label, model._meta.model_name
        )
        assert [action for action in actions if not issubclass(action, CheckedBulkAction)] == []
