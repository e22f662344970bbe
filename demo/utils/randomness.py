"""Deterministic random numbers, so that every load produces the same data."""

from random import Random


def seeded_random(name):
    return Random(name)  # noqa: S311 - nothing here is a secret
