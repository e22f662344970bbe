"""The fixture of a real S3-compatible server: SeaweedFS."""

import json
import shutil
import subprocess
import time

import boto3
import pytest
from botocore.exceptions import BotoCoreError, ClientError
from django.utils.crypto import get_random_string

from benchmarks.serving import free_port
from cms.storage.object_store import ObjectStore

ACCESS_KEY = "maillage"
SECRET_KEY = "only-for-the-tests"
STARTUP_SECONDS = 120


@pytest.fixture(scope="module")
def s3(tmp_path_factory):
    """Start a server on free ports, and return a boto3 resource once it accepts files."""
    if not shutil.which("weed"):
        pytest.skip("SeaweedFS is not installed: see CONTRIBUTING.md")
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
            for _ in range(2):  # SeaweedFS creates one volume at once, and no other for some 15 seconds.
                wait_until_writable(resource)
            yield resource
        finally:
            server.kill()


def wait_until_writable(s3):
    """Store a file in a new bucket. An empty file would need no volume, and prove nothing."""
    deadline = time.monotonic() + STARTUP_SECONDS
    while True:
        try:
            bucket = s3.create_bucket(Bucket=get_random_string(12).lower())
            return bucket.put_object(Key="ready", Body=bytes(100_000))
        except BotoCoreError, ClientError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.3)
