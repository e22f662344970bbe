"""The password hasher: Django's Argon2id, one password at a time per process."""

import threading

from django.contrib.auth.hashers import Argon2PasswordHasher

#: Each hash takes 100 MB.
HASHING_LOCK = threading.Lock()


class SerialArgon2PasswordHasher(Argon2PasswordHasher):
    """Django's Argon2 hasher behind a lock, so that simultaneous sign-ins do not exhaust the memory."""

    #: Stored hashes have one lane. With more, an unknown address would be refused faster than a known one.
    parallelism = 1

    def encode(self, password: str, salt: str) -> str:
        with HASHING_LOCK:
            return super().encode(password, salt)

    def verify(self, password: str, encoded: str) -> bool:
        with HASHING_LOCK:
            return super().verify(password, encoded)

    def must_update(self, encoded: str) -> bool:
        """Compare only the costs. Replacing a hash for its lanes would end the account's other sessions."""
        stored = self.decode(encoded)
        return (stored["memory_cost"], stored["time_cost"]) != (self.memory_cost, self.time_cost)
