"""Bucket versioning must not retain erased files or full exports indefinitely."""

from io import BytesIO
from types import SimpleNamespace
from unittest.mock import MagicMock

import pytest

from cms.ops.backup import bucket, orphan_files
from cms.ops.backup.errors import BackupError
from cms.ops.full_export.services import delete_expired_exports

FORTNIGHT = {"Status": "Enabled", "Filter": {}, "NoncurrentVersionExpiration": {"NoncurrentDays": 14}}


@pytest.fixture
def store(monkeypatch):
    """Return a mock of an empty, versioned bucket that has no lifecycle rule."""
    mock_bucket = MagicMock()
    mock_bucket.meta.client.meta.endpoint_url = "https://s3.example"
    mock_bucket.Versioning().status = "Enabled"
    mock_bucket.LifecycleConfiguration().rules = []
    storage = SimpleNamespace(bucket=mock_bucket, location="private")
    monkeypatch.setattr(bucket, "get_storage", lambda alias: storage)
    return mock_bucket


def get_check_messages():
    return [issue.msg for issue in bucket.check_bucket_security(None)]


@pytest.mark.parametrize(
    "changed",
    [
        {"Status": "Disabled"},
        {"Filter": {"Prefix": "media/"}},
        {"NoncurrentVersionExpiration": {}},
        {"NoncurrentVersionExpiration": {"NoncurrentDays": 365}},
        {"NoncurrentVersionExpiration": {"NoncurrentDays": 14, "NewerNoncurrentVersions": 1}},
    ],
)
def test_partial_lifecycle_rule_fails_check(changed):
    assert not bucket.has_version_expiry_rule([FORTNIGHT | changed])


def test_deployment_check_requires_version_expiry_and_https(store):
    assert get_check_messages() == [bucket.VERSIONS_RETAINED_TOO_LONG]
    store.LifecycleConfiguration().rules = [FORTNIGHT]
    assert get_check_messages() == []
    store.LifecycleConfiguration().rules = [FORTNIGHT | {"Expiration": {"Days": 14}}]
    assert get_check_messages() == [bucket.FILES_EXPIRE]
    store.LifecycleConfiguration().rules = [FORTNIGHT]
    store.meta.client.meta.endpoint_url = "http://s3.example"
    assert get_check_messages() == [bucket.NOT_ENCRYPTED]


def test_unreachable_storage_does_not_pass_check(store):
    store.Versioning.side_effect = TimeoutError
    assert get_check_messages() == ["The bucket could not be checked (TimeoutError)."]


def test_old_versions_of_deleted_full_export_are_removed(db, store):
    present = MagicMock(is_latest=True)
    removed = MagicMock(is_latest=False)
    store.object_versions.filter.return_value = [present, removed]
    delete_expired_exports()
    store.object_versions.filter.assert_called_once_with(Prefix="private/exports/")
    assert (present.delete.called, removed.delete.called) == (False, True)


def test_local_storage_skips_bucket_check():
    assert get_check_messages() == []


def test_orphan_cleanup_refuses_bucket_of_another_database(store):
    storage = bucket.get_storage("private")
    storage.exists = lambda name: True
    storage.open = lambda name: BytesIO(b"db1:5432:maillage")
    with pytest.raises(BackupError, match="d’une autre base"):
        orphan_files.delete_orphan_files()
    assert not store.put_object.called
