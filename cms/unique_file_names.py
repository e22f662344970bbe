"""Gives each uploaded file a path that no other file will ever have."""

from pathlib import PurePosixPath
from urllib.parse import quote

from django.utils.crypto import get_random_string

#: Characters of a name once it is in an address, which the search keeps in 600: « 漢 » takes nine.
LONGEST_IN_ADDRESS = 400


class UniqueFileNames:
    """Mixin of a storage: a file keeps its name, in a random folder.

    An object store is not restored with the database, and lets two uploads write the same path. If a path
    served twice, the address of a public document could lead to a restricted one.
    """

    def generate_filename(self, filename):
        path = PurePosixPath(super().generate_filename(filename))
        while len(quote(path.stem)) > LONGEST_IN_ADDRESS:
            path = path.with_stem(path.stem[:-1])
        return str(path.parent / get_random_string(8) / path.name)
