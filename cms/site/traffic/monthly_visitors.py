"""The estimate of monthly unique visitors, made without cookies and without storing who came.

The truncated IP address and the user agent are hashed with a secret monthly salt. The hash updates one
register of the month's HyperLogLog sketch (rules.py). The IP address, the user agent and the hash are never
stored. The salt is a file outside the database and its backups, deleted when the month is over. Without it,
nobody can test whether a given person visited. Several machines agree on one salt through their shared cache,
or a visitor would count once on each. See docs/privacy.md.
"""

import fcntl
import hashlib
import logging
import os
import secrets
import tempfile
from contextlib import closing, suppress
from datetime import date, datetime, timedelta
from pathlib import Path

from django.conf import settings
from django.core.cache import caches
from django.db import transaction
from django.utils import timezone

from cms.core.locks import lock_record
from cms.site.traffic import buffer, rules
from cms.site.traffic.models import MonthlyVisitors
from cms.site.traffic.rules import truncate_ip_address

logger = logging.getLogger(__name__)

SALT_SUFFIX = ".salt"
SKETCH_SUFFIX = ".sketch"


def count_visitor(ip_address: str, user_agent: str) -> None:
    """Add a visitor to this month's sketch, if TRAFFIC_COUNTS_VISITORS is set and the address is valid."""
    network = truncate_ip_address(ip_address)
    if not settings.TRAFFIC_COUNTS_VISITORS or not network:
        return
    try:
        month = f"{timezone.localdate():%Y-%m}"
        hashed = hashlib.blake2b(f"{network}|{user_agent}".encode(), key=_get_salt(month), digest_size=8)
        update = rules.get_register_and_value(int.from_bytes(hashed.digest()))
        _raise_register(month, update.register, update.value)
    except OSError as error:
        logger.warning("A visitor could not be counted: %s", type(error).__name__)


def _get_salt(month: str) -> bytes:
    """Return the month's salt. The first process that needs it creates it and deletes the older ones."""
    path = buffer.get_directory() / f"{month}{SALT_SUFFIX}"
    with suppress(FileNotFoundError):
        return path.read_bytes()
    destroy_salts(except_month=month)
    salt = _share_salt(month, secrets.token_bytes(32))
    descriptor, temp_path = tempfile.mkstemp(dir=path.parent, prefix="draft-")
    with os.fdopen(descriptor, "wb") as file:
        file.write(salt)
    with suppress(FileExistsError):
        os.link(temp_path, path)
    Path(temp_path).unlink()
    return path.read_bytes()


def _share_salt(month: str, salt: bytes) -> bytes:
    """Offer a salt to the other machines until the month ends, and return the one that was offered first.

    Raises:
        OSError: The shared cache does not answer.
    """
    if not settings.SEVERAL_MACHINES:
        return salt
    first_day = timezone.make_aware(datetime.fromisoformat(f"{month}-01"))
    month_end = (first_day + timedelta(days=31)).replace(day=1)
    seconds = month_end.timestamp() - timezone.now().timestamp()
    try:
        return caches["shared"].get_or_set(f"traffic.salt.{month}", salt, seconds) or salt
    except Exception as error:  # Redis has its own exceptions, and is not always installed.
        raise OSError(type(error).__name__) from error


def share_current_salt() -> None:
    """Put this machine's salt back in a shared cache that was restarted, for the machines that join later."""
    month = f"{timezone.localdate():%Y-%m}"
    with suppress(OSError):
        _share_salt(month, (buffer.get_directory() / f"{month}{SALT_SUFFIX}").read_bytes())


def destroy_salts(*, except_month: str) -> None:
    """Delete the salt of every month except the given one, written as "2026-11"."""
    for path in buffer.get_directory().glob(f"*{SALT_SUFFIX}"):
        if path.stem != except_month:
            path.unlink(missing_ok=True)


def _raise_register(month: str, register: int, value: int) -> None:
    """Raise a register to at least a value, in the sketch file that this machine's processes share."""
    path = buffer.get_directory() / f"{month}{SKETCH_SUFFIX}"
    with closing(_SketchFile(os.open(path, os.O_RDWR | os.O_CREAT, 0o600))) as file:
        if file.read_register(register) >= value:
            return
        fcntl.flock(file.number, fcntl.LOCK_EX)  # Released on close, or if the process dies.
        if file.read_register(register) < value:
            os.pwrite(file.number, bytes([value]), register)


class _SketchFile:
    def __init__(self, number):
        self.number = number

    def read_register(self, offset: int) -> int:
        return (os.pread(self.number, 1, offset) or b"\0")[0]

    def close(self):
        os.close(self.number)


def merge_estimates() -> None:
    """Merge the sketch files into the database, and close the months that are over.

    Merging a sketch twice, or concurrently, has no further effect. A month is closed from the second day of
    the next one, when no process writes to its file any more. Its sketch is then deleted and its estimate
    remains.
    """
    today = timezone.localdate()
    destroy_salts(except_month=f"{today:%Y-%m}")
    for path in sorted(buffer.get_directory().glob(f"*{SKETCH_SUFFIX}")):
        with suppress(ValueError, FileNotFoundError):
            month = date.fromisoformat(f"{path.stem}-01")
            is_over = month < today.replace(day=1) and today.day > 1
            _merge(month, path.read_bytes(), is_over=is_over)
            if is_over:
                path.unlink(missing_ok=True)


@transaction.atomic
def _merge(month: date, sketch: bytes, *, is_over: bool) -> None:
    row, _ = MonthlyVisitors.objects.get_or_create(month=month)
    row = lock_record(row)
    if row.is_closed:
        return
    merged = rules.merge_sketches(
        bytes(row.sketch) or rules.EMPTY_SKETCH,
        sketch[: rules.REGISTER_COUNT].ljust(rules.REGISTER_COUNT, b"\0"),
    )
    row.estimate = rules.estimate_visitors(merged)
    row.sketch = b"" if is_over else merged
    row.is_closed = is_over
    row.save()
