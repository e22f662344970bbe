"""The two-year drill runs for one month, and finds no violation."""

import json
import subprocess

import pytest

from tests import scratch

pytestmark = pytest.mark.release


def test_short_seed_finds_no_violation(tmp_path):
    arguments = ("-m", "benchmarks.years_drill", "--months", "1", "--actions", "10")
    with scratch.start_python(
        *arguments, env=scratch.build_environment(tmp_path, ""), stdout=subprocess.PIPE
    ) as process:
        output = process.communicate(timeout=900)[0].decode()
    figures = json.loads(output.splitlines()[-1])
    assert (process.returncode, figures["violations"]) == (0, 0), output
    assert figures["actions"] >= figures["action_kinds"] >= 10
