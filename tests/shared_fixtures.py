"""Django's `setUpTestData`, for pytest fixtures.

The tests that need the same shared fixtures run one after the other. Each fixture is built once for them, in
a transaction that stays open. Each test runs in a savepoint, and gets its own copy of the fixtures' objects.

A single template database would not do: many tests count rows, or start from an empty site.
"""

import os
from collections.abc import Callable
from contextlib import ExitStack, nullcontext
from copy import deepcopy
from dataclasses import dataclass
from datetime import datetime
from inspect import Parameter, Signature, signature
from pathlib import Path
from typing import Any

import pytest
from django.conf import settings
from django.db import connection, transaction
from django.utils import timezone

from tests.clock import restart_clock
from tests.search_index import indexing_disabled

#: The objects of a test's shared fixtures, by name.
SHARED_VALUES = pytest.StashKey[dict[str, Any]]()


def shared_fixture(build: Callable) -> Callable:
    """Declare a fixture that only creates records, so that it is built once for the tests that use it.

    It is built before the ordinary fixtures, so it sees none of their settings, patches or clocks. It acts as
    an ordinary fixture if it takes one as an argument, and in a test that commits or uses the real clock.
    """

    def fixture(request: pytest.FixtureRequest, db: None, **arguments: Any) -> Any:
        values = request.node.stash.get(SHARED_VALUES, {})
        if build.__name__ in values:
            return values[build.__name__]
        return build(**arguments)

    names = ["request", "db", *signature(build).parameters]
    fixture.__signature__ = Signature([Parameter(name, Parameter.KEYWORD_ONLY) for name in names])
    fixture.__name__ = build.__name__
    fixture.__doc__ = build.__doc__
    fixture.build = build
    return pytest.fixture(fixture)


@dataclass(frozen=True)
class SharedFixture:
    """A fixture as a test needs it: with or without its rows in the search index."""

    build: Callable
    is_indexed: bool

    def __str__(self) -> str:
        return f"{self.is_indexed} {self.build.__module__}.{self.build.__name__}"


def list_shared_fixtures(item: pytest.Function, *, is_indexed: bool) -> list[SharedFixture]:
    """Return the fixtures that a test can share, each after those that it takes as arguments."""
    fixtures = {}

    def add(name: str) -> bool:
        definitions = item._fixtureinfo.name2fixturedefs.get(name)
        build = getattr(definitions[-1].func, "build", None) if definitions else None
        if build is None or not all(map(add, signature(build).parameters)):
            return False
        fixtures[name] = SharedFixture(build, is_indexed)
        return True

    # Most tests need the site. As the outermost transaction, it outlives the other fixtures.
    for name in sorted(item.fixturenames, key=lambda name: name != "site"):
        add(name)
    return list(fixtures.values())


def list_stored_files() -> set[Path]:
    """Return the files of the public and private storages."""
    return {
        Path(parent, name)
        for folder in (settings.MEDIA_ROOT, settings.PRIVATE_DIR)
        for parent, _, names in os.walk(folder)
        for name in names
    }


@dataclass
class Layer:
    """The open transaction of one fixture. `values` also holds the objects of the layers below."""

    fixture: SharedFixture
    values: dict[str, Any]
    files: dict[Path, bytes]
    built_at: datetime
    rollback: Callable[[], None]

    def restore_files(self) -> None:
        """Write the fixture's files again, because a test may have changed or deleted them."""
        for path, content in self.files.items():
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)


class SharedRecords:
    """The nested transactions that hold the shared fixtures of this process."""

    def __init__(self) -> None:
        self.layers: list[Layer] = []

    def keep_only(self, fixtures: list[SharedFixture]) -> None:
        """Roll layers back until those that remain are the first of these fixtures."""
        while [layer.fixture for layer in self.layers] != fixtures[: len(self.layers)]:
            self.layers.pop().rollback()

    def load(self, fixtures: list[SharedFixture]) -> dict[str, Any]:
        """Build the missing fixtures, and return a copy of their objects by name.

        The clock restarts where the last fixture left it, however long the earlier tests took.
        """
        self.keep_only(fixtures)
        for layer in self.layers:
            layer.restore_files()
        if self.layers:
            restart_clock(self.layers[-1].built_at)
        for fixture in fixtures[len(self.layers) :]:
            self._build(fixture)
        return self._copy_values()

    def _copy_values(self) -> dict[str, Any]:
        return deepcopy(self.layers[-1].values) if self.layers else {}

    def _build(self, fixture: SharedFixture) -> None:
        values = self._copy_values()
        arguments = {name: values[name] for name in signature(fixture.build).parameters}
        earlier_files = list_stored_files()
        indexing = nullcontext() if fixture.is_indexed else indexing_disabled()
        with indexing, ExitStack() as stack:
            stack.enter_context(transaction.atomic())
            stack.callback(transaction.set_rollback, True)
            values[fixture.build.__name__] = fixture.build(**arguments)
            connection.run_on_commit.clear()  # They never run, and no test may inherit them.
            files = {path: path.read_bytes() for path in list_stored_files() - earlier_files}
            self.layers.append(Layer(fixture, values, files, timezone.now(), stack.pop_all().close))
