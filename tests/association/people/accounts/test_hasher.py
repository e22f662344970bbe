"""The production password hasher, and the hashes that earlier versions stored."""

import pytest
from django.contrib.auth.hashers import Argon2PasswordHasher, check_password, make_password

from association.people.accounts.hasher import HASHING_LOCK, SerialArgon2PasswordHasher

PASSWORD = "un été à l’hôpital\x00 de jour"


@pytest.fixture(autouse=True)
def production_hasher(settings):
    settings.PASSWORD_HASHERS = ["association.people.accounts.hasher.SerialArgon2PasswordHasher"]


def test_new_hash_has_the_costs_of_django_and_its_own_salt():
    encoded = make_password(PASSWORD)
    assert encoded.startswith("argon2$argon2id$v=19$m=102400,t=2,")
    assert Argon2PasswordHasher().verify(PASSWORD, encoded)
    assert not SerialArgon2PasswordHasher().must_update(encoded)
    assert make_password(PASSWORD) != encoded


def test_hash_of_version_1_0_is_verified_and_kept():
    encoded = make_password(PASSWORD, hasher=Argon2PasswordHasher())
    replaced = []
    assert check_password(PASSWORD, encoded, setter=replaced.append)
    assert not check_password(PASSWORD.partition("\x00")[0], encoded)
    assert not replaced


def test_hash_written_by_libsodium_is_verified_and_kept():
    salt_and_hash = "r10GLP3842WO48R8FvFyiw$JRNQyU5G8MtvKoqbfticpK2qoWwpHLiRAYdEuebYGVw"
    encoded = f"argon2$argon2id$v=19$m=102400,t=2,p=1${salt_and_hash}"
    assert check_password(PASSWORD, encoded, setter=pytest.fail)


@pytest.mark.parametrize("cost", [{"memory_cost": 64}, {"time_cost": 1}], ids=["memory", "time"])
def test_cheaper_hash_is_replaced_at_sign_in(cost):
    cheaper = Argon2PasswordHasher()
    vars(cheaper).update(cost)
    replaced = []
    assert check_password(PASSWORD, make_password(PASSWORD, hasher=cheaper), setter=replaced.append)
    assert replaced == [PASSWORD]


def test_lock_is_held_while_hashing_and_verifying(monkeypatch):
    monkeypatch.setattr(Argon2PasswordHasher, "verify", lambda *given: HASHING_LOCK.locked())
    monkeypatch.setattr(Argon2PasswordHasher, "encode", lambda *given: HASHING_LOCK.locked())
    assert SerialArgon2PasswordHasher().verify("typed", "kept")
    assert SerialArgon2PasswordHasher().encode("typed", "salt")
