"""The yearly proof that somebody holds the keys without which no archive can be restored."""

import hashlib
import re
from collections.abc import Collection

from django.conf import settings

from cms.ops.jobs.models import LastResult, Operation
from cms.ops.jobs.results import get_last_result, record_result
from cms.security.keys import get_data_keys, get_hash_key, get_signing_keys

#: A line of the secrets file, as `read_settings` of deploy/common.sh reads it for a restore.
SETTING_PATTERN = re.compile(r"""([A-Z0-9_]+)=(["']?)(.*)\2""")


def get_settings_digest() -> str:
    """Return a hash of the keys, after whose change the proof must be given again."""
    keys = (settings.BACKUP_PUBLIC_KEY, *_get_current_keys().values(), get_hash_key())
    return hashlib.sha256(" ".join(keys).encode()).hexdigest()


def is_proven(result: LastResult) -> bool:
    """Return whether a result is a success of the last twelve months, with the present keys."""
    return result.is_working and result.settings_digest == get_settings_digest()


def verify_keys(*, secrets: str, public_keys: Collection[str]) -> LastResult:
    """Check that a copy of the secrets file would restore today's archive. Record the result and return it.

    Args:
        secrets: The text of the copy.
        public_keys: The public keys that were derived from its private keys.
    """
    faults = []
    if missing := _list_missing_keys(secrets):
        faults.append(
            f"Cette copie n’a pas la valeur actuelle de : {', '.join(missing)}. Essayez une autre copie, ou "
            "recopiez dans les vôtres ce que donne /etc/maillage.env, puis recommencez."
        )
    if settings.BACKUP_PUBLIC_KEY and settings.BACKUP_PUBLIC_KEY not in public_keys:
        faults.append(
            "Cette copie n’a pas la clé privée (AGE-SECRET-KEY-…) de BACKUP_PUBLIC_KEY : elle ne déchiffre "
            "pas les sauvegardes. Essayez une autre copie, ou suivez "
            "« If a key is lost » dans docs/runbook.md."
        )
    record_result(Operation.KEYS, " ".join(faults), settings_digest=get_settings_digest())
    return get_last_result(Operation.KEYS)


def _list_missing_keys(secrets: str) -> list[str]:
    """Return the names of the settings for which a restore would not find the right key in this text."""
    matches = map(SETTING_PATTERN.fullmatch, secrets.splitlines())
    copy = {match[1]: match[3] for match in matches if match}
    current = _get_current_keys()
    missing = [name for name, key in current.items() if copy.get(name) != key]
    if get_hash_key() not in (current["DATA_KEY"], *copy.get("DATA_KEY_FALLBACKS", "").split(",")):
        missing.append("DATA_KEY_FALLBACKS")
    return missing


def _get_current_keys() -> dict[str, str]:
    return {"SECRET_KEY": get_signing_keys()[0], "DATA_KEY": get_data_keys()[0]}
