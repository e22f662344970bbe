"""An Argon2 hasher limited to one password at a time per process: each uses 100 MB and every CPU core."""

import threading

from django.contrib.auth.hashers import Argon2PasswordHasher

HASHING_LOCK = threading.Lock()


class SerialArgon2PasswordHasher(Argon2PasswordHasher):
    def encode(self, password: str, salt: str) -> str:
        with HASHING_LOCK:
            return super().encode(password, salt)

    def verify(self, password: str, encoded: str) -> bool:
        with HASHING_LOCK:
            return super().verify(password, encoded)
