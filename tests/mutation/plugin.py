"""The pytest plugin of `make test-mutants`. It must be loaded with -p, before Django imports the apps.

MUTATION_DIR is a folder in which the two runs of pytest meet. The first run notes which tests reach which
mutants. The second is given a MUTATION_PLAN, {mutant: its nearest tests}, and tries each mutant in a fork.
"""

import builtins
import json
import os
import signal
import sys
import warnings
from collections.abc import Iterator
from contextlib import nullcontext
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from time import process_time
from types import CodeType

import pytest
from _pytest.runner import runtestprotocol

from tests.mutation.mutants import ROOT, compile_with_mutants

FOLDER = Path(os.environ["MUTATION_DIR"])
PLAN = json.loads(Path(os.environ["MUTATION_PLAN"]).read_text()) if "MUTATION_PLAN" in os.environ else None
SAMPLE = set(json.loads((FOLDER / "sample.json").read_text()))
MUTATED_FILES = {str(ROOT / name.partition(":")[0]) for name in SAMPLE}
#: A test that lasts longer is taken for an endless loop, and so has caught its mutant.
MAX_TEST_SECONDS = 60

active_mutant = ""
reached: set[str] = set()


def is_active(mutant: str) -> bool:
    reached.add(mutant)
    return mutant == active_mutant


class MutatingLoader(SourceFileLoader):
    """The loader of the modules of the sample. It neither reads nor writes their compiled files."""

    @classmethod
    def find_spec(cls, name: str, path: list[str] | None = None, target: object = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path)
        if spec is None or spec.origin not in MUTATED_FILES:
            return None
        spec.loader = cls(name, spec.origin)
        return spec

    def get_code(self, name: str) -> CodeType:
        file = Path(self.path)
        return compile_with_mutants(file.relative_to(ROOT).as_posix(), file.read_text(), SAMPLE)


builtins.__mutant__ = is_active
sys.meta_path.insert(0, MutatingLoader)


def append(kind: str, line: dict) -> None:
    with (FOLDER / f"{kind}-{os.getpid()}.jsonl").open("a") as file:
        print(json.dumps(line), file=file)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Iterator[None]:
    reached.clear()
    started = process_time()
    result = yield
    append("reach", {"test": item.nodeid, "seconds": process_time() - started, "mutants": sorted(reached)})
    return result


def run_test(item: pytest.Item, next_item: pytest.Item | None = None) -> bool:
    """Run a test without reporting it, keep the fixtures of the session, and return whether it passed."""
    from tests.clock import fixed_clock
    from tests.conftest import uses_real_clock

    with nullcontext() if uses_real_clock(item) else fixed_clock():
        reports = runtestprotocol(item, log=False, nextitem=next_item or item.session)
    return not any(report.failed for report in reports)


def find_failing_test(items: list[pytest.Item], mutant: str) -> pytest.Item | None:
    """Run tests in a fork, with a mutant or with none (""), and return the first that fails."""
    global active_mutant
    from django.db import connections

    connections.close_all()
    reader, writer = os.pipe()
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):  # Threads of earlier tests.
        child = os.fork()
    if not child:
        try:
            active_mutant = mutant
            for item, next_item in zip(items, [*items[1:], None], strict=True):
                signal.alarm(MAX_TEST_SECONDS)
                if not run_test(item, next_item):
                    break
                os.write(writer, b".")
        finally:
            os._exit(0)
    os.close(writer)
    with os.fdopen(reader, "rb") as pipe:
        passed = len(pipe.read())
    os.waitpid(child, 0)
    return items[passed] if passed < len(items) else None


@pytest.hookimpl(tryfirst=True)
def pytest_runtestloop(session: pytest.Session) -> bool | None:
    """Try the mutants of the plan, instead of running the tests."""
    if PLAN is None:
        return None
    from django.urls import get_resolver

    items = {item.nodeid: item for item in session.items}
    # The forks inherit the URLs and the database that one test has prepared.
    assert get_resolver().reverse_dict
    assert run_test(items[os.environ["MUTATION_FIRST_TEST"]])
    for mutant, tests in PLAN.items():
        sequence = [items[test] for test in tests]
        failing = find_failing_test(sequence, mutant)
        # The negative control: tests that also fail without the mutant, in this order, have caught nothing.
        is_caught = failing and not find_failing_test(sequence[: sequence.index(failing) + 1], "")
        append("result", {"mutant": mutant, "test": failing.nodeid if is_caught else None})
    return True
