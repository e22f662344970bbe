"""A machine-independent checksum of signed content."""

import hashlib
import json


def compute_checksum(content: object) -> str:
    """Return the hexadecimal SHA-256 of a value as canonical JSON: sorted keys, no spaces, UTF-8."""
    canonical = json.dumps(content, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    return hashlib.sha256(canonical.encode()).hexdigest()
