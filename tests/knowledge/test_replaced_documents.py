"""Tests of replacing a document's file: the URL serves the new file and earlier versions are private."""

import hashlib

from django.contrib.auth.models import Group
from django.core.files.base import ContentFile
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from wagtail.documents.forms import get_document_form
from wagtail.documents.models import Document
from wagtail.models import CollectionViewRestriction

from cms.backoffice.roles import Role
from cms.privacy import retention
from knowledge.library.services import replace_file
from knowledge.models import DocumentVersion
from tests import factories
from tests.knowledge.drug_factories import download
from tests.public_site import create_public_document, create_restricted_collection
from tests.shared_fixtures import shared_fixture

OLD = b"%PDF-1.4 ancien"
NEW = b"%PDF-1.4 nouveau"


@shared_fixture
def guide():
    return create_public_document("Guide", "guide.pdf", OLD)


def replace(guide, content=NEW, filename="autre nom.pdf", **options):
    return replace_file(document=guide, content=ContentFile(content), filename=filename, user=None, **options)


def test_replacing_file_in_wagtail_edit_view_keeps_url_and_old_version(
    guide, staff_client, client, django_capture_on_commit_callbacks
):
    staff = staff_client(Role.COMMUNICATION_OFFICER)
    url = guide.url
    etag = get_etag(client, guide.url)
    old_path = guide.file.path
    with django_capture_on_commit_callbacks(execute=True):
        response = staff.post(
            reverse("wagtaildocs:edit", args=[guide.pk]),
            {
                "title": "Guide", "tags": "", "collection": guide.collection_id,
                "replacement_note": "Numéro de téléphone corrigé",
                "file": SimpleUploadedFile("v2 finale.pdf", NEW),
            },
        )  # fmt: skip
    assert response.status_code == 302
    guide.refresh_from_db()
    assert guide.url == url
    assert download(client, url) == NEW
    assert guide.file_hash == hashlib.sha1(NEW).hexdigest()
    assert get_etag(client, url) != etag
    conditional_response = client.get(url, headers={"if-none-match": etag})
    assert conditional_response.status_code == 200
    list(conditional_response.streaming_content)
    assert not guide.file.storage.exists(old_path)
    version = guide.versions.get()
    assert version.note == "Numéro de téléphone corrigé"
    assert version.replaced_by is not None
    with version.file.open("rb") as old_file:
        assert old_file.read() == OLD
    assert "Voir les versions remplacées" in staff.get(reverse("wagtaildocs:edit", args=[guide.pk])).text


def test_concurrent_title_edit_does_not_undo_replacement(guide, client, django_capture_on_commit_callbacks):
    fields = {"title": "Guide revu", "tags": "", "collection": guide.collection_id, "replacement_note": ""}
    stale_form = get_document_form(Document)(
        fields, instance=Document.objects.get(pk=guide.pk), user=factories.UserFactory(is_superuser=True)
    )
    assert stale_form.is_valid()
    with django_capture_on_commit_callbacks(execute=True):
        replace(guide)
        stale_form.save()
    guide.refresh_from_db()
    assert (guide.title, download(client, guide.url)) == ("Guide revu", NEW)
    assert guide.file_hash == hashlib.sha1(NEW).hexdigest()


def test_concurrent_replacements_are_both_kept(guide, client, django_capture_on_commit_callbacks):
    fields = {"title": "Guide", "tags": "", "collection": guide.collection_id, "replacement_note": ""}
    newest = b"%PDF-1.4 dernier"
    files = {"file": SimpleUploadedFile("dernier.pdf", newest)}
    stale_form = get_document_form(Document)(
        fields, files, instance=Document.objects.get(pk=guide.pk),
        user=factories.UserFactory(is_superuser=True),
    )  # fmt: skip
    assert stale_form.is_valid()
    with django_capture_on_commit_callbacks(execute=True):
        replace(guide)
        intermediate_path = Document.objects.get(pk=guide.pk).file.path
        stale_form.save()
    guide.refresh_from_db()
    assert download(client, guide.url) == newest
    assert not guide.file.storage.exists(intermediate_path)
    contents = []
    for version in guide.versions.order_by("number"):
        with version.file.open("rb") as file:
            contents.append(file.read())
    assert contents == [OLD, NEW]


def test_new_file_type_changes_url_and_old_url_redirects(guide, client):
    old_url = guide.url
    guide = replace(guide, filename="guide.ods")
    assert guide.url.endswith("guide.ods")
    response = client.get(old_url)
    assert response.status_code == 302
    assert response["Location"] == guide.url
    assert client.get(f"/documents/{guide.pk}/jamais.pdf").status_code == 404
    assert client.get("/documents/99999999999999999999/guide.pdf").status_code == 404


def test_old_url_of_restricted_document_does_not_leak_its_name(guide, client):
    old_url = guide.url
    guide = replace(guide, filename="secret.ods")
    Document.objects.filter(pk=guide.pk).update(collection=create_restricted_collection())
    response = client.get(old_url)
    assert "secret" not in response.headers.get("Location", "")
    assert response.status_code == 302


def test_only_staff_can_read_and_restore_versions(guide, staff_client, client):
    guide = replace(guide)
    version = guide.versions.get()
    file_url = reverse("knowledge_version_file", args=[version.pk])
    assert client.get(file_url).status_code == 302
    assert client.get(f"/media/{version.file.name}").status_code == 404
    staff = staff_client(Role.EDITOR_IN_CHIEF)
    response = staff.get(file_url)
    assert b"".join(response.streaming_content) == OLD
    assert response["Content-Disposition"].startswith("attachment")
    assert "autre nom" not in staff.get(reverse("document_versions:index")).text
    assert "Restaurer" in staff.get(reverse("document_versions:inspect", args=[version.pk])).text
    staff.post(reverse("document_versions:remettre", args=[version.pk]))
    assert download(client, guide.url) == OLD


def test_versions_of_restricted_document_are_restricted(guide, officer_client):
    replace(guide)
    allowed_group = Group.objects.create(name="Bureau")
    restriction = CollectionViewRestriction.objects.create(
        collection=guide.collection, restriction_type=CollectionViewRestriction.GROUPS
    )
    restriction.groups.add(allowed_group)
    response = officer_client.get(reverse("knowledge_version_file", args=[guide.versions.get().pk]))
    assert response.status_code == 403


def get_etag(client, address):
    response = client.get(address)
    list(response.streaming_content)  # Consuming the stream closes the file.
    return response["ETag"]


def test_retention_rule_spares_recent_version_and_deletes_purged_file(
    guide, django_capture_on_commit_callbacks
):
    guide = replace(guide)
    version = guide.versions.get()
    stored = version.file
    rule = next(rule for rule in retention.get_retention_rules() if rule.code == "knowledge.versions")
    assert not rule.find_expired(version.replaced_at).exists()
    with django_capture_on_commit_callbacks(execute=True):
        rule.purge_rows(DocumentVersion.objects.all())
    assert not stored.storage.exists(stored.name)
