"""A local file in which a sender records its progress, e-mail by e-mail.

Several e-mails are committed as "sending" together, so most of those held by a killed sender were never sent.
The file survives the process and the system releases its lock, so another sender can read which ones were. A
file from before the last boot is not trusted, because a power cut may have lost its last lines.
"""

import fcntl
import os
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from django.conf import settings

FINAL_DOT_SENT = "?"
ACCEPTED_BY_SERVER = "="
BOOT_ID_PATH = Path("/proc/sys/kernel/random/boot_id")


@dataclass(frozen=True)
class JournalEntries:
    """The primary keys of the e-mails whose final dot may have left, and of those that were accepted."""

    final_dot_sent: set[int]
    accepted: set[int]


def _get_folder(queue_name: str) -> Path:
    folder = settings.DATA_DIR / f"senders/{queue_name}"
    folder.mkdir(parents=True, exist_ok=True)
    return folder


def _chown_to_data_owner(target: Path | int) -> None:
    """When running as root, give a path or descriptor to the owner of DATA_DIR, who runs the senders."""
    if os.geteuid() == 0:
        owner = settings.DATA_DIR.stat()
        os.chown(target, owner.st_uid, owner.st_gid)


def _get_boot_id() -> str:
    """Return the kernel's boot ID, or "" if there is none, in which case no journal is trusted."""
    return BOOT_ID_PATH.read_text().strip() if BOOT_ID_PATH.exists() else ""


class SenderJournal:
    """The locked journal file of one sender, named after its lease owner identifier."""

    def __init__(self, queue_name: str, owner: str) -> None:
        self.path = _get_folder(queue_name) / owner
        temporary_path = self.path.with_suffix(".new")
        self.file = os.open(temporary_path, os.O_CREAT | os.O_WRONLY | os.O_APPEND, 0o600)
        fcntl.flock(self.file, fcntl.LOCK_EX)
        _chown_to_data_owner(self.path.parent.parent)
        _chown_to_data_owner(self.path.parent)
        _chown_to_data_owner(self.file)
        self._write(_get_boot_id())
        self.header_size = os.fstat(self.file).st_size
        temporary_path.rename(self.path)  # Other senders see the file only once it is locked.

    def clear_entries(self) -> None:
        """Remove the entries, which the caller has saved in the database.

        The boot ID on the first line is never removed, so the journal is still trusted if the sender is
        killed during this call, which can be slow on a busy disk.
        """
        os.ftruncate(self.file, self.header_size)

    def record_final_dots(self, keys: Iterable[int]) -> None:
        """Record that the final dot of these e-mails is about to be sent."""
        self._write(*(f"{FINAL_DOT_SENT}{key}" for key in keys))

    def record_accepted(self, key: int) -> None:
        """Record that the server has accepted this e-mail."""
        self._write(f"{ACCEPTED_BY_SERVER}{key}")

    def read_entries(self) -> JournalEntries:
        return _parse_entries(self.path.read_text().splitlines()[1:])

    def _write(self, *lines: str) -> None:
        os.write(self.file, "".join(f"{line}\n" for line in lines).encode())

    def close(self, *, keep_file: bool = False) -> None:
        """Close the journal and delete its file.

        Args:
            keep_file: Keep the file, because some outcomes are not in the database yet. Another sender will
                read it, as if this one had died.
        """
        if not keep_file:
            self.path.unlink(missing_ok=True)
        os.close(self.file)


@contextmanager
def read_abandoned(path: Path) -> Iterator[JournalEntries | None]:
    """Lock the journal of a dead sender, yield its entries, and delete it when the block ends.

    Yields:
        The entries, or None if the sender is still alive, the file cannot be opened, or the machine has
        rebooted since it was written.
    """
    try:
        file = os.open(path, os.O_RDWR)
    except OSError:  # The file was deleted meanwhile, or belongs to another system user.
        yield None
        return
    try:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            yield None
            return
        if not os.fstat(file).st_nlink:  # Another sender has just recovered and deleted it.
            yield None
            return
        boot, *lines = path.read_text().splitlines() or [""]
        yield _parse_entries(lines) if boot and boot == _get_boot_id() else None
        path.unlink(missing_ok=True)
    finally:
        os.close(file)


def _parse_entries(lines: Iterable[str]) -> JournalEntries:
    entries: dict[str, set[int]] = {FINAL_DOT_SENT: set(), ACCEPTED_BY_SERVER: set()}
    for line in lines:
        with suppress(KeyError, ValueError):  # The last line may be truncated.
            entries[line[:1]].add(int(line[1:]))
    return JournalEntries(final_dot_sent=entries[FINAL_DOT_SENT], accepted=entries[ACCEPTED_BY_SERVER])


def list_journals(queue_name: str) -> dict[str, Path]:
    """Return the journal files of a queue on this machine, by lease owner."""
    return {path.name: path for path in _get_folder(queue_name).iterdir() if not path.suffix}
