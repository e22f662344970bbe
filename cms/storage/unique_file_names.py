"""Upload paths that are never reused."""

from os import PathLike
from pathlib import PurePosixPath

from django.core.files.storage import Storage
from django.utils.crypto import get_random_string


class UniqueFileNames(Storage):
    """A storage mixin that puts each file in a random folder, under its original name.

    An object store is not restored together with the database, and lets two uploads write to the same path.
    If a path were reused, the URL of a public document could lead to a restricted one.
    """

    def generate_filename(self, filename: str | PathLike[str]) -> str:
        path = PurePosixPath(super().generate_filename(filename))
        return str(path.parent / get_random_string(8) / path.name)
