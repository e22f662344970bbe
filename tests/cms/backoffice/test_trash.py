"""The trash: deleted items can be restored for thirty days."""

import re

import pytest
from django.urls import reverse
from wagtail.contrib.redirects.models import Redirect
from wagtail.images.models import Image
from wagtail.models import Page, PageLogEntry, ReferenceIndex

from association.people.models import User
from association.privacy.services.erasure import erase_person
from cms.backoffice.models import DeletedFile, DeletedRecord
from cms.backoffice.roles import Role
from cms.backoffice.trash import services
from cms.site.pages.models import NewsPage, StandardPage
from knowledge.models import Resource
from tests import factories
from tests.association.people.accounts.helpers import reauthenticate
from tests.public_site import add_page, create_document, create_image
from tests.queries import count_page_queries
from tests.training.factories import create_trainer
from training.quality.models import TrainerDocument

pytestmark = pytest.mark.django_db


@pytest.fixture
def editor(staff_client):
    """Return a client whose user can delete pages and their descendants."""
    return staff_client(Role.NETWORK_ADMINISTRATOR)


def read_file_content(record):
    with record.file.open("rb") as file:
        return file.read()


def delete_page(client, page):
    return client.post(reverse("wagtailadmin_pages:delete", args=[page.pk]), follow=True)


def restore_from_trash(client, title):
    client.post(reverse("trash:remettre", args=[DeletedRecord.objects.get(title=title).pk]))


@pytest.mark.search_index
def test_restored_page_keeps_all_its_data(client, site, editor, django_capture_on_commit_callbacks):
    """The URL, position, descendants, history, incoming references and public content are restored."""
    child = add_page(site.missions, StandardPage(title="Préparer son rendez-vous", slug="rendez-vous"))
    add_page(site.about, StandardPage(title="La dernière", slug="derniere"))
    child.save_revision().publish()
    link = f'<a linktype="page" id="{child.pk}">ici</a>'
    linking_page = add_page(site.home, StandardPage(title="Amie", slug="amie", body=[("paragraph", link)]))
    ReferenceIndex.create_or_update_for_object(linking_page)
    Redirect.objects.create(old_path="/ancienne", redirect_page=child)
    url = child.url
    revision = child.latest_revision_id
    before = list(site.about.get_children().values_list("path", "title"))

    html = client.get(reverse("wagtailadmin_pages:delete", args=[site.missions.pk])).text
    assert "Amie" in html and "30&nbsp;jours" in html
    with django_capture_on_commit_callbacks(execute=True):
        page = delete_page(client, site.missions).text
    assert "restent 30\xa0jours dans la corbeille" in page
    assert client.get(url).status_code == 404
    assert not Page.objects.filter(pk__in=[child.pk, site.missions.pk]).exists()

    with django_capture_on_commit_callbacks(execute=True):
        restore_from_trash(client, "Missions")
    restored = StandardPage.objects.get(pk=child.pk)
    assert (restored.url, restored.latest_revision_id, restored.live) == (url, revision, True)
    assert client.get(url).status_code == 200
    assert client.get("/ancienne").url == url
    assert list(site.about.get_children().values_list("path", "title")) == before
    assert f'href="{url}"' in client.get(linking_page.url).text
    assert ReferenceIndex.get_references_to(restored).exists()
    assert url in client.get("/recherche/?q=rendez-vous").text
    assert PageLogEntry.objects.filter(page=site.missions.pk, action="backoffice.restore").exists()
    assert Page.find_problems() == ([], [], [], [], [])
    assert not DeletedRecord.objects.exists()


def test_refused_restore_gives_its_reason(site, editor):
    news = add_page(site.news, NewsPage(title="Une nouvelle", slug="nouvelle"))
    record = services.copy_to_trash(record=news, user=None)
    site.news.delete()
    response = editor.post(reverse("trash:remettre", args=[record.pk]), follow=True)
    assert "restaurez d’abord sa page parente" in response.text


def test_the_home_page_is_never_deleted(site, editor):
    html = delete_page(editor, site.home).text
    assert "page d’accueil du site" in html
    assert Page.objects.filter(pk=site.home.pk).exists() and not DeletedRecord.objects.exists()


def test_image_and_document_are_restored_with_files(client, site, editor, django_capture_on_commit_callbacks):
    """This covers single deletion, bulk deletion and deletion just after upload."""
    image = create_image("marche")
    plan_document = create_document("Plan")
    image.get_file_size()
    resource = Resource.objects.create(document=plan_document, publisher="Le réseau")
    news = add_page(site.news, NewsPage(title="Marche", slug="marche", image=image))
    deletions = {
        "Plan": (plan_document, reverse("wagtaildocs:delete", args=[plan_document.pk])),
        image.title: (image, reverse("wagtailimages:delete_multiple", args=[image.pk])),
    }
    for title, (record, delete_url) in deletions.items():
        content = read_file_content(record)
        with django_capture_on_commit_callbacks(execute=True):
            client.post(delete_url)
        assert not record.file.storage.exists(record.file.name)
        with django_capture_on_commit_callbacks(execute=True):
            restore_from_trash(client, title)
        restored = type(record).objects.get(pk=record.pk)
        assert (restored.file.name, read_file_content(restored)) == (record.file.name, content)
    assert NewsPage.objects.get(pk=news.pk).image == image
    assert Resource.objects.get(pk=resource.pk).publisher == "Le réseau"
    assert not DeletedFile.objects.exists()

    bulk_delete_url = reverse("wagtail_bulk_action", args=["wagtailimages", "image", "delete"])
    client.post(f"{bulk_delete_url}?id={image.pk}")
    assert not Image.objects.filter(pk=image.pk).exists()
    assert DeletedRecord.objects.filter(title=image.title).exists()


def test_bulk_deleted_pages_all_go_to_trash(client, site, editor):
    """A selected descendant is stored once, with its ancestor."""
    bulk_delete_url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "delete"])
    client.post(f"{bulk_delete_url}?id={site.about.pk}&id={site.missions.pk}&id={site.legal.pk}")
    assert sorted(DeletedRecord.objects.values_list("title", flat=True)) == ["Le réseau", "Mentions légales"]


def test_trash_list_follows_add_permission_with_constant_queries(client, site, create_staff_user, editor):
    record = services.copy_to_trash(record=site.legal, user=None)
    baseline_queries = count_page_queries(client, reverse("trash:index"))
    for page in (site.missions, site.about):
        services.copy_to_trash(record=page, user=None)
    assert count_page_queries(client, reverse("trash:index")) == baseline_queries
    assert "Conséquences" in client.get(reverse("trash:remettre", args=[record.pk])).text
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    assert record.title not in client.get(reverse("trash:index")).text
    assert client.post(reverse("trash:remettre", args=[record.pk])).status_code == 404


def test_restoring_document_of_another_user_needs_change_permission(client, site, create_staff_user, editor):
    client.post(reverse("wagtaildocs:delete", args=[create_document("Plan").pk]))
    restore_url = reverse("trash:remettre", args=[DeletedRecord.objects.get().pk])
    client.force_login(create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))
    assert client.post(restore_url).status_code == 404
    client.force_login(create_staff_user(Role.EDITOR_IN_CHIEF))
    assert client.get(restore_url).status_code == 200


def test_deleter_cannot_restore_document_after_role_change(client, site, create_staff_user, editor):
    client.post(reverse("wagtaildocs:delete", args=[create_document("Plan").pk]))
    DeletedRecord.objects.update(deleted_by=(deleter := create_staff_user(Role.OBSERVATORY_MANAGER)))
    client.force_login(deleter)
    assert client.post(reverse("trash:remettre", args=[DeletedRecord.objects.get().pk])).status_code == 404


def test_history_of_inaccessible_trash_item_is_hidden(client, create_staff_user):
    trainer_document = TrainerDocument.objects.create(
        trainer=create_trainer(), kind="cv", title="CV", dated_on="2026-01-05"
    )
    record = services.copy_to_trash(record=trainer_document, user=create_staff_user(Role.TRAINING_MANAGER))
    client.force_login(create_staff_user(Role.EDITOR_IN_CHIEF))
    assert client.get(reverse("trash:history", args=[record.pk])).status_code == 404


def test_deleted_redirect_and_viewset_record_can_be_restored(staff_client):
    """Any record that a RecordViewSet can delete goes to the trash automatically."""
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    redirect = Redirect.objects.create(old_path="/vieux", redirect_link="/neuf")
    client.post(reverse("wagtailredirects:delete", args=[redirect.pk]))
    form = {"measure": "visits", "year": 2019, "month": 1, "value": 12, "source": "Matomo"}
    client.post(reverse("historical_figures:add"), form)
    page = client.get(reverse("historical_figures:index")).text
    client.post(re.search(r'href="(/admin/chiffres-anterieurs/delete/[^"]+)"', page)[1])
    assert DeletedRecord.objects.count() == 2
    for record in DeletedRecord.objects.all():
        client.post(reverse("trash:remettre", args=[record.pk]))
    assert Redirect.objects.get(pk=redirect.pk).redirect_link == "/neuf"
    assert not DeletedRecord.objects.exists()


def test_user_account_cannot_be_deleted_in_wagtail_admin(client, create_staff_user):
    client.force_login(factories.UserFactory(is_superuser=True))
    reauthenticate(client)
    colleague = create_staff_user(Role.COMMUNICATION_OFFICER)
    bulk_delete_url = reverse("wagtail_bulk_action", args=["people", "user", "delete"])
    for url in (
        reverse("wagtailusers_users:delete", args=[colleague.pk]),
        f"{bulk_delete_url}?id={colleague.pk}",
    ):
        assert "ne peut pas être supprimé ici" in client.post(url, follow=True).text
    assert User.objects.filter(pk=colleague.pk).exists()


@pytest.mark.slow
def test_erasure_purges_trash_items_naming_person(site):
    person = factories.create_person(first_name="Jeanne", last_name="Marty")
    site.about.title = "Jeanne Marty prend sa retraite"
    for page in (site.about, site.legal):
        services.copy_to_trash(record=page, user=None)
    erase_person(person=person)
    assert DeletedRecord.objects.get().title == site.legal.title


def test_erasure_removes_name_from_old_page_revisions(site):
    """Revisions store blocks as JSON text, in which accents are escaped."""
    person = factories.create_person(first_name="Hélène", last_name="Lefèvre")
    page = add_page(site.about, StandardPage(title="Témoignage", slug="temoignage"))
    page.body = [("paragraph", "<p>Hélène Lefèvre raconte sa maladie</p>")]
    revision = page.save_revision()
    page.body = []
    page.save_revision()
    erase_person(person=person)
    revision.refresh_from_db()
    assert "[effacé] raconte sa maladie" in str(revision.as_object().body)
