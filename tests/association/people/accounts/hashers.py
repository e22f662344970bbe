"""The production password hasher, with a call counter and the lowest costs."""

from association.people.accounts.hasher import SerialArgon2PasswordHasher


class CountingHasher(SerialArgon2PasswordHasher):
    worked = 0
    memory_cost = 64
    time_cost = 1

    def encode(self, password, salt):
        type(self).worked += 1
        return super().encode(password, salt)

    def verify(self, password, encoded):
        type(self).worked += 1
        return super().verify(password, encoded)
