"""Daily cleanup of orphan files, which keeps every file still needed."""

import os
import time
from datetime import timedelta
from io import StringIO

import pytest
import time_machine
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage, storages
from django.core.management import call_command
from django.utils import timezone

from association.merging.models import Merge
from association.merging.services.merging import merge
from cms.ops.backup import orphan_files
from cms.ops.backup.errors import BackupError
from tests import factories
from tests.public_site import create_image

pytestmark = [pytest.mark.django_db, pytest.mark.real_clock, pytest.mark.usefixtures("empty_storages")]


def written(name, storage=default_storage):
    name = storage.save(name, ContentFile(b"CV"))
    os.utime(storage.path(name), (time.time(), time.time()))  # The filesystem ignores the mocked clock.
    return name


def in_two_days():
    return time_machine.travel(timezone.now() + timedelta(days=2))


def test_only_orphan_files_are_deleted_after_one_day(site):
    needed = [create_image().file.name for _ in range(2)] + [written("autre/logo.png")]
    orphan = written("quality/trainers/cv.pdf", storages["private"])
    assert orphan_files.delete_orphan_files() == 0
    with in_two_days():
        assert orphan_files.delete_orphan_files() == 1
    assert not storages["private"].exists(orphan)
    assert all(map(default_storage.exists, needed))


def test_cleanup_needs_confirmation_when_no_file_is_referenced():
    name = written("documents/statuts.pdf")
    output = StringIO()
    with in_two_days():
        with pytest.raises(BackupError, match="est-ce la bonne"):
            orphan_files.delete_orphan_files()
        call_command("orphan_files", stdout=output)
        assert output.getvalue() == f"default: {name}\n"
        assert default_storage.exists(name)
        call_command("orphan_files", delete=True, stdout=output)
    assert not default_storage.exists(name)


def test_scan_needed_to_undo_merge_is_kept():
    name = written("signatures/charte.pdf", storages["private"])
    merge_record = merge(
        model="people.Person",
        survivor_id=factories.create_person().pk,
        absorbed_id=factories.create_person().pk,
        user=None,
    )
    journal_entry = {"act": "drop", "model": "membership.signature", "pk": 1, "before": {"scan": name}}
    with in_two_days():
        assert orphan_files.find_orphan_files().orphans == [("private", name)]
        Merge.objects.update(journal=merge_record.journal | {"entries": [journal_entry]})
        assert orphan_files.find_orphan_files().orphans == []


def test_storage_deletion_failure_fails_job(monkeypatch):
    written("documents/statuts.pdf")
    monkeypatch.setattr(storages["default"], "delete", lambda name: None)
    with in_two_days(), pytest.raises(BackupError, match="pas pu être supprimés"):
        orphan_files.delete_orphan_files(force=True)
