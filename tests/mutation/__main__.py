"""Make a seeded sample of one-line changes to the risky code, and count those that the quick tests catch.

The changes that no test catches are printed. The last line is JSON, with `mutants` and `caught`.
"""

import argparse
import ast
import json
import os
import random
import subprocess
import sys
import tempfile
from fnmatch import fnmatchcase
from pathlib import Path

from tests.mutation.mutants import AREAS, ROOT, Mutant, list_mutants

PYTEST = (sys.executable, "-m", "pytest", "-q", "-p", "tests.mutation.plugin", "-m", "quick")
#: Any test that uses the database.
FIRST_TEST = "tests/project/test_guards.py::test_a_post_may_write"
#: A line that hundreds of tests run is judged on the nearest of them.
MAX_TESTS_PER_MUTANT = 40


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.mutation", description=__doc__)
    parser.add_argument("--seed", type=int, default=random.randrange(1_000_000), help="default: a new one")
    parser.add_argument("--count", type=int, default=60, help="the size of the sample")
    parser.add_argument("--area", nargs="+", choices=AREAS, default=list(AREAS))
    parser.add_argument("--code", nargs="+", default=[""], help="change only the paths that start so")
    parser.add_argument("--tests", nargs="+", default=["tests"], help="run only these files or folders")
    parser.add_argument("--processes", type=int, default=min(os.cpu_count() or 1, 8))
    return parser.parse_args()


def draw_sample(mutants: list[Mutant], count: int, seed: int) -> list[Mutant]:
    """Draw from each area in turn, so that the largest area does not hide the others.

    A mutant's lot depends on its own text, so a seed draws nearly the same sample after the code has changed.
    """

    def draw_lot(mutant: Mutant) -> float:
        text = f"{seed} {mutant.path} {ast.unparse(mutant.original)} {ast.unparse(mutant.changed)}"
        return random.Random(text).random()

    shuffled = sorted(mutants, key=draw_lot)
    ranked = [
        (rank, mutant)
        for area in AREAS
        for rank, mutant in enumerate(mutant for mutant in shuffled if mutant.area == area)
    ]
    return [mutant for _, mutant in sorted(ranked, key=lambda pair: pair[0])[:count]]


def get_nearest_tests(mutant: Mutant, runs: list[dict]) -> list[str]:
    """Return the tests that run a mutant's line, those named like its module first, then the quickest."""
    words = set(mutant.path.removesuffix(".py").split("/"))

    def distance(run: dict) -> tuple:
        path = run["test"].partition("::")[0].removesuffix(".py").replace("/test_", "/")
        return -len(words & set(path.split("/"))), run["seconds"]

    reaching = sorted((run for run in runs if mutant.name in run["mutants"]), key=distance)
    return [run["test"] for run in reaching[:MAX_TESTS_PER_MUTANT]]


def read_lines(folder: Path, kind: str) -> list[dict]:
    return [json.loads(line) for path in folder.glob(f"{kind}-*") for line in path.read_text().splitlines()]


def try_mutants(plan: dict[str, list[str]], folder: Path, processes: int) -> dict[str, str | None]:
    """Return {mutant: the test that caught it, or None}. Each process has a database of its own."""
    running = []
    for rank in range(processes):
        share = dict(list(plan.items())[rank::processes])
        (folder / f"plan{rank}").write_text(json.dumps(share))
        files = {test.partition("::")[0] for tests in [[FIRST_TEST], *share.values()] for test in tests}
        environment = os.environ | {
            "DATA_DIR": str(folder / f"data{rank}"),
            "MUTATION_PLAN": str(folder / f"plan{rank}"),
            "MUTATION_FIRST_TEST": FIRST_TEST,
        }
        command = [*PYTEST, "-q", "--hypothesis-profile=mutation", *sorted(files)]
        running.append(subprocess.Popen(command, cwd=ROOT, env=environment))
    if any([process.wait() for process in running]):  # noqa: C419 (every process is waited for)
        sys.exit("The mutants could not be tried.")
    return {line["mutant"]: line["test"] for line in read_lines(folder, "result")}


def main() -> None:
    options = parse_arguments()
    candidates = [
        mutant
        for mutant in list_mutants()
        if mutant.area in options.area and any(fnmatchcase(mutant.path, f"{code}*") for code in options.code)
    ]
    sample = draw_sample(candidates, options.count, options.seed)
    with tempfile.TemporaryDirectory() as name:
        folder = Path(os.environ.setdefault("MUTATION_DIR", name))
        (folder / "sample.json").write_text(json.dumps([mutant.name for mutant in sample]))
        print(f"1/2 Finding the quick tests that reach {len(sample)} of {len(candidates)} possible changes.")
        workers = str(options.processes) if options.processes > 1 else "0"
        if subprocess.run([*PYTEST, "-n", workers, *options.tests], cwd=ROOT).returncode:
            sys.exit("The quick tests must pass first.")
        runs = [run | {"mutants": set(run["mutants"])} for run in read_lines(folder, "reach")]
        plan = {mutant.name: tests for mutant in sample if (tests := get_nearest_tests(mutant, runs))}
        print(f"2/2 Trying the {len(plan)} changes that they reach.")
        results = try_mutants(plan, folder, options.processes)
    missed = [mutant for mutant in sample if not results.get(mutant.name)]
    for mutant in sorted(missed, key=lambda mutant: (mutant.path, mutant.original.lineno)):
        print(f"{'Not caught' if mutant.name in plan else 'Not reached'}: {mutant}")
    by_area = {
        area: f"{sum(mutant.area == area and mutant not in missed for mutant in sample)}/{drawn}"
        for area in AREAS
        if (drawn := sum(mutant.area == area for mutant in sample))
    }
    figures = {"mutants": len(sample), "caught": len(sample) - len(missed), "seed": options.seed}
    print(json.dumps(figures | {"areas": by_area}))


if __name__ == "__main__":
    main()
