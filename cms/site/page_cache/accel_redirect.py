"""Delivery of public files by nginx, through X-Accel-Redirect.

A slow download then occupies neither a Django process nor a temporary copy on disk. Each file is exposed as a
hard link:

    PAGES_DIR/<version>/files/<hash of its path and inode>

nginx cannot read any other uploaded file. Django checks each request, and a link is deleted
once it has not been used for a minute.
"""

import hashlib
from contextlib import suppress
from pathlib import Path

from django.conf import settings
from django.http import HttpRequest

from cms.site.page_cache import files, versions

#: The internal nginx location of these files, which visitors cannot request directly.
INTERNAL_URL_PREFIX = "/_lent/"
FILES_FOLDER = "files"


def expose_to_nginx(request: HttpRequest, path: str | Path) -> str | None:
    """Hard-link a public file where nginx can read it, and return its X-Accel-Redirect URL.

    Returns:
        None if Django must send the file itself: PAGE_FILES is off, the request did not come through nginx,
        the cache is suspended, or the link cannot be made (PAGES_DIR is on another file system).
    """
    if not settings.PAGE_FILES or "X-Sends-Files" not in request.headers:
        return None
    version = versions.get_current_version()
    if version is None:
        return None
    try:
        # Another file may take the path of a deleted one, but not its inode while the link exists.
        name = hashlib.sha256(f"{path} {Path(path).stat().st_ino}".encode()).hexdigest()
        folder = files.make_public_folders(Path(settings.PAGES_DIR), [version, FILES_FOLDER])
        # This also renews the file's change time, which tells that the link is in use.
        Path(path).chmod(0o644)  # Its original folder remains closed to other system users.
        with suppress(FileExistsError):
            (folder / name).hardlink_to(path)
    except OSError:
        return None
    return f"{INTERNAL_URL_PREFIX}{version}/{FILES_FOLDER}/{name}"
