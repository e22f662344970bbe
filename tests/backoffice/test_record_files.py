"""Files leave no copy that nothing names, and do not change readers without a trace."""

import pytest
from django.core.files.base import ContentFile
from wagtail.documents import get_document_model
from wagtail.log_actions import registry
from wagtail.models import Collection

from training.quality.models import AddedProof

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("media")]


def test_a_file_that_is_replaced_is_deleted(django_capture_on_commit_callbacks):
    proof = AddedProof.objects.create(indicator=23, title="Veille", file=ContentFile(b"%PDF-1", "a.pdf"))
    former = proof.file.name
    with django_capture_on_commit_callbacks(execute=True):
        proof.save()
    assert proof.file.storage.exists(former)
    proof.file = ContentFile(b"%PDF-2", "a.pdf")
    with django_capture_on_commit_callbacks(execute=True):
        proof.save()
    assert [proof.file.storage.exists(name) for name in (former, proof.file.name)] == [False, True]


def test_documents_moved_together_say_so_in_their_history(site, admin_client):
    root = Collection.get_first_root_node()
    reserved = root.add_child(name="Réservé")
    documents = get_document_model()
    one = documents.objects.create(title="Note", collection=reserved, file=ContentFile(b"a", "a.txt"))
    moving = f"/admin/bulk/{documents._meta.app_label}/{documents._meta.model_name}/add_to_collection/"
    admin_client.post(f"{moving}?id={one.pk}", {"collection": root.pk})
    assert registry.get_logs_for_instance(one).get().action == "wagtail.edit"
