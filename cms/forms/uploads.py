"""Uploads that are kept while their form is shown again, because a page cannot fill a file input.

A kept file is encrypted with a key that only the page holds. Nothing on the server, or in its backups, can
read it until the same person sends the same form again.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from uuid import uuid4

from cryptography.fernet import Fernet
from django.core import signing
from django.core.exceptions import RequestDataTooBig
from django.core.files.base import ContentFile
from django.core.files.uploadedfile import SimpleUploadedFile, UploadedFile
from django.http import HttpRequest
from django.utils import timezone
from django.utils.deprecation import MiddlewareMixin

from cms.security.keys import load_signed_value
from cms.security.token_urls import is_token_path
from cms.storage.private_storage import private_storage

FOLDER = "kept_uploads"
#: A kept file comes back as a checkbox, whose name is that of its file input followed by this.
CHECKBOX_SUFFIX = "-kept"
#: A form that is left on Friday can still be sent on Monday.
MAX_AGE = timedelta(days=4)
#: A file is encrypted in memory. A larger one, such as a video, must be attached again.
MAX_FILE_BYTES = 25 * 1024 * 1024
MAX_REQUEST_BYTES = 4 * MAX_FILE_BYTES


@dataclass
class UploadOrigin:
    """Where an uploaded file comes from. The middleware sets it as the `origin` of each one.

    Attributes:
        name: The name on the sender's computer. Validation may rename the file itself.
        salt: What ties a kept file to one form and one person.
        token: What brings the file back, once it is kept.
        is_lost: Whether the file was kept but cannot be brought back. It is then empty, which forms refuse.
    """

    name: str
    salt: str
    token: str = ""
    is_lost: bool = False


class KeptUploadsMiddleware(MiddlewareMixin):
    """Middleware that puts the kept files of a form back in `request.FILES`, as if they were sent again."""

    def process_view(self, request: HttpRequest, view: object, *arguments: Any) -> None:
        if request.method != "POST" or request.content_type != "multipart/form-data":
            return
        if getattr(view, "csrf_exempt", False):  # A webhook is no form, and reads its own body.
            return
        # A personal link names its holder, whoever is signed in.
        account = None if is_token_path(request.path) else request.user.pk
        salt = f"forms.kept_upload:{account}:{request.path}"
        for _, uploads in request.FILES.lists():
            _set_origins(uploads, salt)
        restored_bytes = 0
        for checkbox_name, tokens in request.POST.lists():
            if not checkbox_name.endswith(CHECKBOX_SUFFIX):
                continue
            kept = []
            for token in dict.fromkeys(tokens):
                upload = _restore_upload(token, salt)
                restored_bytes += upload.size or 0
                if restored_bytes > MAX_REQUEST_BYTES:
                    raise RequestDataTooBig("The kept files are too large.")
                kept.append(upload)
            # A field for one file reads the last, so a new file replaces the kept one.
            name = checkbox_name.removesuffix(CHECKBOX_SUFFIX)
            chosen = request.FILES.getlist(name)
            kept = [upload for upload in kept if not _is_chosen_again(upload, chosen)]
            request.FILES.setlist(name, [*kept, *chosen])


def _is_chosen_again(kept: UploadedFile, chosen: Iterable[UploadedFile]) -> bool:
    """Return whether one of the new files has the name and the content of a kept one."""
    similar = [upload for upload in chosen if (upload.name, upload.size) == (kept.name, kept.size)]
    return any(_read(upload) == _read(kept) for upload in similar)


def _read(upload: UploadedFile) -> bytes:
    content = upload.read()
    upload.seek(0)
    return content


def _set_origins(uploads: Iterable[Any], salt: str) -> None:
    for upload in uploads:
        upload.origin = UploadOrigin(name=upload.name, salt=salt)


def _restore_upload(token: str, salt: str) -> UploadedFile:
    upload: Any
    storage = private_storage()
    kept = load_signed_value(token, salt, MAX_AGE)
    if kept and storage.exists(kept["path"]):
        with storage.open(kept["path"]) as file:
            content = Fernet(kept["key"]).decrypt(file.read())
        upload = SimpleUploadedFile(kept["name"], content, kept["content_type"])
        upload.origin = UploadOrigin(name=kept["name"], salt=salt, token=token)
    else:
        upload = SimpleUploadedFile("fichier", b"")
        upload.origin = UploadOrigin(name="", salt=salt, is_lost=True)
    return upload


def keep_upload(upload: UploadedFile, origin: UploadOrigin) -> str:
    """Store an upload, once, and return the token that brings it back, or "" if it cannot be kept."""
    if origin.token or upload.closed or not upload.size or upload.size > MAX_FILE_BYTES:
        return origin.token
    key = Fernet.generate_key()
    upload.seek(0)
    encrypted = ContentFile(Fernet(key).encrypt(upload.read()))
    path = private_storage().save(f"{FOLDER}/{timezone.now():%Y%m%d}-{uuid4().hex}", encrypted)
    kept = {"path": path, "key": key.decode(), "name": origin.name, "content_type": upload.content_type}
    origin.token = signing.dumps(kept, salt=origin.salt)
    return origin.token


def purge_kept_uploads() -> int:
    """Delete the kept files whose tokens have expired, and return how many there were."""
    storage = private_storage()
    try:
        _, names = storage.listdir(FOLDER)
    except FileNotFoundError:
        return 0
    oldest_day = f"{timezone.now() - MAX_AGE:%Y%m%d}"
    expired = [name for name in names if name < oldest_day]
    for name in expired:
        storage.delete(f"{FOLDER}/{name}")
    return len(expired)
