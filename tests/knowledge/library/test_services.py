"""Tests of the archiving and restoration of a document's file."""

import pytest
from django.core.files.base import ContentFile
from wagtail.documents.models import Document

from cms.core.errors import BusinessRuleError
from knowledge.library import services
from tests import factories
from tests.effects import record_effects
from tests.public_site import create_document

pytestmark = pytest.mark.django_db


def read(file):
    with file.open("rb"):
        return file.read()


def test_each_document_numbers_its_own_archives():
    first, second = (create_document(content=content) for content in (b"un", b"deux"))
    with record_effects() as effects:
        versions = [services.archive_current_file(document=row, user=None) for row in (first, first, second)]
    assert [(row.number, read(row.file)) for row in versions] == [(1, b"un"), (2, b"un"), (1, b"deux")]
    assert (effects.actions, effects.emails) == (["knowledge.replacement"] * 3, [])


def test_file_is_deleted_at_the_commit_and_then_has_no_archive():
    document = create_document()
    with record_effects():
        services.delete_file_on_commit(document.file)
        assert document.file.storage.exists(document.file.name)
    assert services.archive_current_file(document=document, user=None) is None


def test_earlier_file_is_restored_once_at_the_same_address():
    user = factories.UserFactory()
    document = create_document(content=b"un")
    services.replace_file(document=document, content=ContentFile(b"deux"), filename="autre.pdf", user=None)
    version = document.versions.get()
    with record_effects() as effects:
        services.restore_version(version=version, user=user)
    restored = Document.objects.get()
    assert (read(restored.file), restored.url, read(restored.versions.first().file)) == (
        b"un",
        document.url,
        b"deux",
    )
    assert effects.actions == ["knowledge.replacement", "knowledge.restoration"]
    with pytest.raises(BusinessRuleError, match="déjà la version"):
        services.restore_version(version=version, user=user)
