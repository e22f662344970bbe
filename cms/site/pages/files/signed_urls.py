"""Signed URLs, which open the files of a draft for a while to a reader who has no session."""

import re
from collections.abc import Collection
from datetime import timedelta

from django.core import signing
from django.http import HttpRequest
from django.utils import timezone

from cms.site.pages.files.references import FILE_URL_PATTERN, FileKey, find_file_urls

SIGNATURE_PARAMETER = "signature"
URL_AND_QUERY_MARK_PATTERN = re.compile(rf"(?P<url>{FILE_URL_PATTERN.pattern})(?P<query_mark>\??)")


def _get_signer(file: FileKey) -> signing.Signer:
    return signing.Signer(salt=f"pages.file.{file.kind}.{file.pk}")


def sign_file_urls(text: str, lifetime: timedelta, only: Collection[FileKey] | None = None) -> str:
    """Add a signature to the URLs of documents and images in HTML or plain text.

    Args:
        only: The files to open. It is required if the reader can have written a part of the text.
    """
    files = find_file_urls(text)
    expires_at = int((timezone.now() + lifetime).timestamp())

    def sign(match: re.Match[str]) -> str:
        file = files.get(match["url"])
        if file is None or (only is not None and file not in only):
            return match[0]
        url = f"{match['url']}?{SIGNATURE_PARAMETER}={_get_signer(file).sign(str(expires_at))}"
        return f"{url}&" if match["query_mark"] else url

    return URL_AND_QUERY_MARK_PATTERN.sub(sign, text)


def has_valid_signature(request: HttpRequest, file: FileKey) -> bool:
    """Return whether a request carries a signature of this file that has not expired."""
    try:
        expires_at = int(_get_signer(file).unsign(request.GET.get(SIGNATURE_PARAMETER, "")))
    except signing.BadSignature:
        return False
    return timezone.now().timestamp() < expires_at
