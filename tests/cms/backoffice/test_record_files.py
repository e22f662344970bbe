"""Replaced files are deleted, and changes of access to files are logged."""

import pytest
from django.core.files.base import ContentFile
from wagtail.log_actions import registry
from wagtail.models import Collection

from cms.security.models import SecurityEvent
from tests.public_site import create_document
from training.quality.models import AddedProof

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("media")]


def test_a_file_that_is_replaced_is_deleted(django_capture_on_commit_callbacks):
    proof = AddedProof.objects.create(indicator=23, title="Veille", file=ContentFile(b"%PDF-1", "a.pdf"))
    old_name = proof.file.name
    with django_capture_on_commit_callbacks(execute=True):
        proof.save()
    assert proof.file.storage.exists(old_name)
    proof.file = ContentFile(b"%PDF-2", "a.pdf")
    with django_capture_on_commit_callbacks(execute=True):
        proof.save()
    assert [proof.file.storage.exists(name) for name in (old_name, proof.file.name)] == [False, True]


@pytest.mark.parametrize("screen", ["together", "after an upload"])
def test_lifting_document_restriction_is_audited_and_security_logged(site, admin_client, screen):
    root = Collection.get_first_root_node()
    note = create_document("Note", reserved=True)
    if screen == "together":
        bulk_move_url = f"/admin/bulk/{note._meta.app_label}/{note._meta.model_name}/add_to_collection/"
        admin_client.post(f"{bulk_move_url}?id={note.pk}", {"collection": root.pk})
    else:
        form = {
            f"doc-{note.pk}-title": "Note",
            f"doc-{note.pk}-collection": root.pk,
        }
        admin_client.post(f"/admin/documents/multiple/{note.pk}/", form)
    entry = registry.get_logs_for_instance(note).get()
    assert entry.data == {"collection": [note.collection_id, root.pk]}
    assert SecurityEvent.objects.get(kind="exported").user == entry.user is not None
