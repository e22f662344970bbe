"""The S3 storage, against a real S3-compatible server: SeaweedFS."""

import json
import shutil
import subprocess
import time
from datetime import timedelta

import boto3
import pytest
from botocore.exceptions import BotoCoreError, ClientError
from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.utils.crypto import get_random_string

from benchmarks.serving import free_port
from cms.ops.backup import bucket, orphan_files
from cms.storage.object_store import ObjectStore

pytestmark = [
    pytest.mark.slow,
    pytest.mark.xdist_group("object_store"),
    pytest.mark.skipif(not shutil.which("weed"), reason="SeaweedFS is not installed: see CONTRIBUTING.md"),
]
ACCESS_KEY, SECRET_KEY = "maillage", "only-for-the-tests"
STARTUP_SECONDS = 120


@pytest.fixture(scope="module")
def s3(tmp_path_factory):
    """Start a server on free ports, and return a boto3 resource once it accepts files."""
    folder = tmp_path_factory.mktemp("seaweedfs")
    keys = [{"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY}]
    identities = [{"name": "site", "credentials": keys, "actions": ["Admin"]}]
    (folder / "s3.json").write_text(json.dumps({"identities": identities}))
    ports = {
        f"{service}.{port}": free_port()
        for service in ("master", "volume", "filer", "s3")
        for port in ("port", "port.grpc")
    }
    command = ["weed", "server", "-s3", "-dir=.", "-s3.config=s3.json", "-ip=127.0.0.1", "-s3.port.iceberg=0"]
    command += ["-master.telemetry=false", "-master.volumeSizeLimitMB=16", "-volume.max=100"]
    command += [f"-{name}={port}" for name, port in ports.items()]
    resource = boto3.resource(
        "s3",
        endpoint_url=f"http://127.0.0.1:{ports['s3.port']}",
        region_name="us-east-1",
        aws_access_key_id=ACCESS_KEY,
        aws_secret_access_key=SECRET_KEY,
        config=ObjectStore.client_config,
    )
    with subprocess.Popen(command, cwd=folder, stderr=subprocess.DEVNULL) as server:
        try:
            wait_until_writable(resource)
            yield resource
        finally:
            server.kill()


def wait_until_writable(s3):
    deadline = time.monotonic() + STARTUP_SECONDS
    while True:
        try:
            return s3.create_bucket(Bucket=get_random_string(12).lower()).put_object(Key="ready")
        except (BotoCoreError, ClientError):
            if time.monotonic() > deadline:
                raise
            time.sleep(0.3)


@pytest.fixture
def storage(s3, settings):
    """Keep the site's files in a new bucket, and return the private storage."""
    options = {
        "bucket_name": s3.create_bucket(Bucket=get_random_string(12).lower()).name,
        "endpoint_url": s3.meta.client.meta.endpoint_url,
        "region_name": "us-east-1",
        "access_key": ACCESS_KEY,
        "secret_key": SECRET_KEY,
        "file_overwrite": False,
    }
    settings.STORAGES = settings.STORAGES | {
        alias: {
            "BACKEND": "cms.storage.object_store.ObjectStore",
            "OPTIONS": options | {"location": location},
        }
        for alias, location in (("default", "media"), ("private", "private"))
    }
    return storages["private"]


def test_large_file_is_read_back_whole_and_from_any_position(storage):
    content = bytes(range(256)) * 40_000
    name = storage.save(storage.generate_filename("films/journée.mp4"), ContentFile(content))
    with storage.open(name) as file:
        assert file.read() == content
        file.seek(5_000_001)
        assert file.read(3) == content[5_000_001:5_000_004]
    storage.delete(name)
    with pytest.raises(FileNotFoundError):
        storage.open(name)


def test_server_rejection_raises_os_error(storage, settings):
    name = storage.save("statuts.pdf", ContentFile(b"%PDF"))
    stranger = ObjectStore(**settings.STORAGES["private"]["OPTIONS"] | {"secret_key": "x"})
    with pytest.raises(OSError, match="ClientError"):
        stranger.open(name)


def test_deployment_check_requires_expiring_versions(storage):
    storage.save("statuts.pdf", ContentFile(b"%PDF"))
    assert get_errors() == {bucket.NOT_ENCRYPTED, bucket.NO_VERSIONS, bucket.VERSIONS_RETAINED_TOO_LONG}
    storage.bucket.Versioning().enable()
    rule = {
        "ID": "former",
        "Status": "Enabled",
        "Filter": {},
        "NoncurrentVersionExpiration": {"NoncurrentDays": 14},
    }
    storage.bucket.LifecycleConfiguration().put(LifecycleConfiguration={"Rules": [rule]})
    assert get_errors() == {bucket.NOT_ENCRYPTED}


def get_errors():
    return {error.msg for error in bucket.check_bucket_security(None)}


def test_deleted_export_leaves_no_version(storage):
    storage.bucket.Versioning().enable()
    for name in ("exports/tout.zip", "documents/statuts.pdf"):
        storage.delete(storage.save(name, ContentFile(b"content")))
    bucket.delete_noncurrent_versions("exports")
    versions = [version.key for version in storage.bucket.object_versions.all() if version.size]
    assert versions == ["private/documents/statuts.pdf"]


def test_orphan_file_is_found_after_a_day(storage, db, monkeypatch):
    name = storages["default"].save("original_images/photo.jpg", ContentFile(b"content"))
    assert orphan_files.find_orphan_files()[0] == []
    monkeypatch.setattr(orphan_files, "MIN_ORPHAN_AGE", timedelta(minutes=-1))
    assert orphan_files.find_orphan_files()[0] == [("default", name)]
