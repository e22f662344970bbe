"""The password hasher: Argon2id at Django's costs, by libsodium, one password at a time per process."""

import threading
from contextlib import suppress

from django.contrib.auth.hashers import Argon2PasswordHasher
from nacl.exceptions import InvalidkeyError
from nacl.pwhash import argon2id

#: Each hash takes 100 MB.
HASHING_LOCK = threading.Lock()


class SerialArgon2PasswordHasher(Argon2PasswordHasher):
    """Django's Argon2 hasher in half the processor time, because libsodium uses AVX2 where there is one.

    Both methods must use the same library: an unknown address costs an `encode()` and a known one a
    `verify()`, and a visitor must not be able to tell them apart.
    """

    def encode(self, password: str, salt: str) -> str:
        """Hash a password in a single lane. `salt` is unused: libsodium draws its own 128 bits."""
        with HASHING_LOCK:
            encoded = argon2id.str(password.encode(), self.time_cost, self.memory_cost * 1024)
        return f"argon2{encoded.decode()}"

    def verify(self, password: str, encoded: str) -> bool:
        with HASHING_LOCK, suppress(InvalidkeyError):
            return argon2id.verify(encoded.removeprefix("argon2").encode(), password.encode())
        return False

    def must_update(self, encoded: str) -> bool:
        """Compare only the costs. Replacing a hash for its lanes would end the account's other sessions."""
        stored = self.decode(encoded)
        return (stored["memory_cost"], stored["time_cost"]) != (self.memory_cost, self.time_cost)
