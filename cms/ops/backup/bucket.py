"""The S3 bucket (S3_BUCKET), whose noncurrent object versions are the backup of the uploaded files.

Those versions are not encrypted and contain erased data, so `manage.py check --deploy` requires a lifecycle
rule that expires them.
"""

from collections.abc import Iterable, Iterator
from http import HTTPStatus
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.request import urlopen

from django.core.checks import Error, Tags, register
from django.db import connection

from cms.ops.backup.errors import BackupError
from cms.ops.backup.storages import get_storage, list_files

#: The maximum number of days for which a deleted file may remain as a noncurrent version.
MAX_VERSION_RETENTION_DAYS = 31
#: The name of the private file that records which database the bucket belongs to.
OWNER_MARKER_NAME = "database"
DOCUMENTATION_HINT = "See “Files in an object store” in docs/hosting.md."
VERSIONS_RETAINED_TOO_LONG = (
    f"The bucket keeps removed files, erased ones included, for more than {MAX_VERSION_RETENTION_DAYS} days."
)
NO_VERSIONS = "The bucket keeps no versions: its files have no backup."
FILES_EXPIRE = "A rule of the bucket deletes files that the site still needs."
PUBLICLY_READABLE = "Anybody can read the files of the bucket by its own address."
NOT_ENCRYPTED = "The object store is reached without HTTPS."


def get_bucket() -> Any:
    """Return the boto3 Bucket that holds the files, or None if they are stored on this machine."""
    return getattr(get_storage("private"), "bucket", None)


def is_bucket_owner(*, claim: bool = False) -> bool:
    """Return whether the bucket belongs to this database. This is always true if there is no bucket.

    A copy of the database, restored for a drill, has no rows for the latest files and must not delete them.
    The first database that calls this function is recorded as the owner.

    Args:
        claim: Record this database as the owner, even if the bucket belongs to another one.
    """
    if not get_bucket():
        return True
    database_id = ":".join(str(connection.settings_dict[name]) for name in ("HOST", "PORT", "NAME")).encode()
    storage = get_storage("private")
    if claim or not storage.exists(OWNER_MARKER_NAME):
        get_bucket().put_object(Key=f"{storage.location}/{OWNER_MARKER_NAME}", Body=database_id)
        return True
    with storage.open(OWNER_MARKER_NAME) as marker:
        return marker.read() == database_id


def upload_files(folder: Path) -> None:
    """Upload each file <storage alias>/<name> of a folder to that storage, under the same name.

    Raises:
        BackupError: The bucket is unreachable or refuses a file.
    """
    for path in list_files(folder):
        alias, _, name = path.as_posix().partition("/")
        storage = get_storage(alias)
        try:
            storage.bucket.upload_file(str(folder / path), f"{storage.location}/{name}")
        except Exception as error:  # noqa: BLE001  (boto3's exceptions; it is not always installed)
            raise BackupError(
                f"Le stockage objet a refusé un fichier, la base est restée telle quelle : {error}"
            ) from None


def list_versioned_files(alias: str) -> list[str]:
    """Return the names of a storage's files in the bucket.

    Raises:
        BackupError: The bucket keeps no versions, so its files have no backup.
    """
    storage = get_storage(alias)
    if storage.bucket.Versioning().status != "Enabled":
        raise BackupError(
            "Le stockage objet ne conserve pas de versions : ses fichiers n’ont pas de sauvegarde. Voyez "
            "« Files in an object store » dans docs/hosting.md."
        )
    root = f"{storage.location}/"
    return [s3_object.key.removeprefix(root) for s3_object in storage.bucket.objects.filter(Prefix=root)]


def delete_noncurrent_versions(folder: str) -> None:
    """Permanently delete the noncurrent versions in a private folder. Do nothing if there is no bucket."""
    if bucket := get_bucket():
        for version in bucket.object_versions.filter(Prefix=f"{get_storage('private').location}/{folder}/"):
            if not version.is_latest:
                version.delete()


@register(Tags.security, deploy=True)
def check_bucket_security(app_configs: object, **kwargs: Any) -> list[Error]:
    """Check that the bucket is private, uses HTTPS, keeps versions, and expires only the noncurrent ones."""
    if not (bucket := get_bucket()):
        return []
    try:
        problems = list(_find_problems(bucket))
    except Exception as error:  # noqa: BLE001  (botocore's exceptions; it is not always installed)
        problems = [f"The bucket could not be checked ({type(error).__name__})."]
    return [Error(problem, hint=DOCUMENTATION_HINT, id="backup.E002") for problem in problems]


def _find_problems(bucket: Any) -> Iterator[str]:
    if not bucket.meta.client.meta.endpoint_url.startswith("https://"):
        yield NOT_ENCRYPTED
    if bucket.Versioning().status != "Enabled":
        yield NO_VERSIONS
    rules = _get_lifecycle_rules(bucket)
    if not has_version_expiry_rule(rules):
        yield VERSIONS_RETAINED_TOO_LONG
    if any(
        rule["Status"] == "Enabled" and {"Days", "Date"} & set(rule.get("Expiration", ())) for rule in rules
    ):
        yield FILES_EXPIRE
    samples = (
        s3_object
        for alias in ("default", "private")
        for s3_object in _list_first_object(bucket, get_storage(alias).location)
    )
    if any(_is_publicly_readable(bucket, s3_object.key) for s3_object in samples):
        yield PUBLICLY_READABLE


def has_version_expiry_rule(rules: list[dict]) -> bool:
    """Return whether an S3 lifecycle rule expires all noncurrent versions soon enough."""
    for rule in rules:
        expiry = rule.get("NoncurrentVersionExpiration", {})
        is_filtered = rule.get("Prefix") or any(rule.get("Filter", {}).values())
        applies_to_all = (
            rule["Status"] == "Enabled" and not is_filtered and not expiry.get("NewerNoncurrentVersions")
        )
        if applies_to_all and 0 < expiry.get("NoncurrentDays", 0) <= MAX_VERSION_RETENTION_DAYS:
            return True
    return False


def _get_lifecycle_rules(bucket: Any) -> list[dict]:
    try:
        return bucket.LifecycleConfiguration().rules
    except bucket.meta.client.exceptions.ClientError as error:
        if error.response["Error"]["Code"] != "NoSuchLifecycleConfiguration":
            raise
        return []


def _list_first_object(bucket: Any, location: str) -> Iterable[Any]:
    return bucket.objects.filter(Prefix=f"{location}/").limit(1)


def _is_publicly_readable(bucket: Any, key: str) -> bool:
    """Return whether an object can be downloaded from its URL without a signature."""
    signed_url = bucket.meta.client.generate_presigned_url("get_object", {"Bucket": bucket.name, "Key": key})
    try:
        with urlopen(signed_url.partition("?")[0], timeout=10) as response:  # noqa: S310  (the site's own store)
            return response.status == HTTPStatus.OK
    except HTTPError as refusal:
        refusal.close()
        return False
