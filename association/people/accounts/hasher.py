"""Argon2, one password at a time in each process: each takes 100 MB, and every core of the machine."""

import threading

from django.contrib.auth.hashers import Argon2PasswordHasher

ONE_AT_A_TIME = threading.Lock()


class Hasher(Argon2PasswordHasher):
    def encode(self, password, salt):
        with ONE_AT_A_TIME:
            return super().encode(password, salt)

    def verify(self, password, encoded):
        with ONE_AT_A_TIME:
            return super().verify(password, encoded)
