"""The copy of LOCAL_DIR that each archive keeps.

A restore never installs it. The site holds the key that signs its archives, so an intruder could otherwise
leave code in one, to run on the server that replaces the compromised one. A person extracts and reads it.
"""

import hashlib
import os
from pathlib import Path

from django.conf import settings

from cms.ops.backup.archive import LOCAL_PREFIX, Manifest

RECOVERY_ADVICE = "Pour le reprendre, suivez « Back up and restore » dans docs/customisation.md."


def list_members() -> dict[str, Path]:
    """Return {member name: file} for LOCAL_DIR, without hidden files, generated files and links."""
    members: dict[str, Path] = {}
    if not settings.LOCAL_DIR:
        return members
    for parent, folders, names in os.walk(settings.LOCAL_DIR):
        folders[:] = sorted(filter(_is_kept, folders))
        for name in sorted(filter(_is_kept, names)):
            path = Path(parent, name)
            if path.is_file() and not path.is_symlink():
                members[LOCAL_PREFIX + path.relative_to(settings.LOCAL_DIR).as_posix()] = path
    return members


def _is_kept(name: str) -> bool:
    return not name.startswith(".") and name not in ("__pycache__", "node_modules")


def has_other_folder(manifest: Manifest) -> bool:
    """Return whether an archive contains a local folder that differs from this installation's."""
    archived = {
        name: digest.sha256 for name, digest in manifest.members.items() if name.startswith(LOCAL_PREFIX)
    }
    installed = {name: hashlib.sha256(path.read_bytes()).hexdigest() for name, path in list_members().items()}
    return bool(archived) and archived != installed
