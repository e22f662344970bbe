"""Signing, hashing and encryption with SECRET_KEY and DATA_KEY (“Rotate the keys” in docs/runbook.md).

SECRET_KEY signs what expires or can be regenerated: sessions, links and backups. DATA_KEY protects long-lived
data: second factors and the hashes of e-mail addresses. Either can be rotated. Data made with an old key
stays readable while that key is in SECRET_KEY_FALLBACKS or DATA_KEY_FALLBACKS.
"""

from base64 import urlsafe_b64encode
from collections.abc import Iterable
from datetime import timedelta
from hashlib import sha256
from typing import Any

from cryptography.fernet import Fernet, MultiFernet
from django.conf import settings
from django.core import signing
from django.utils.crypto import constant_time_compare, salted_hmac


def get_signing_keys() -> list[str]:
    """Return SECRET_KEY followed by its fallbacks."""
    return [settings.SECRET_KEY, *settings.SECRET_KEY_FALLBACKS]


def get_data_keys() -> list[str]:
    """Return DATA_KEY followed by its fallbacks."""
    return [settings.DATA_KEY, *settings.DATA_KEY_FALLBACKS]


def get_hash_key() -> str:
    """Return the oldest data key, which hashes e-mail addresses: a stored hash cannot be recomputed."""
    return get_data_keys()[-1]


def make_stable_hash(salt: str, value: str) -> str:
    """Return a keyed hash of 24 hexadecimal digits that stays the same when keys are rotated."""
    return salted_hmac(salt, value, secret=get_hash_key(), algorithm="sha256").hexdigest()[:24]


def load_signed_value(token: str, salt: str, max_age: timedelta | int | None = None) -> Any:
    """Return the payload of a signed value, or None if the signature is invalid or has expired."""
    try:
        return signing.loads(token, salt=salt, max_age=max_age)
    except signing.BadSignature:
        return None


def get_key_fingerprint(key: str) -> str:
    """Return a short identifier of a key, which reveals nothing about it."""
    return sha256(f"name of {key}".encode()).hexdigest()[:12]


def make_signatures(salt: str, value: str) -> list[str]:
    """Return the hexadecimal HMAC of a value under each signing key, the current key first."""
    return [
        salted_hmac(salt, value, secret=key, algorithm="sha256").hexdigest() for key in get_signing_keys()
    ]


def make_short_hashes(salt: str, value: str) -> list[str]:
    """Return the signatures cut to 20 digits, which let a link name an address without revealing it."""
    return [signature[:20] for signature in make_signatures(salt, value)]


def matches_any_signature(given: str, expected: Iterable[str]) -> bool:
    """Return whether a value equals one of the expected signatures, comparing in constant time."""
    return any(constant_time_compare(given, signature) for signature in expected)


def make_cipher(purpose: bytes, keys: Iterable[str]) -> MultiFernet:
    """Return a cipher that encrypts with the first key and decrypts with any of them."""
    digests = [sha256(purpose + key.encode()).digest() for key in keys]
    return MultiFernet([Fernet(urlsafe_b64encode(digest)) for digest in digests])
