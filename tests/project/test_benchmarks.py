"""Every benchmark runs once at a tiny size. Its counts are checked, never its times."""

import json
import os
import subprocess
from functools import reduce
from operator import getitem
from urllib.parse import urlsplit

import pytest

from benchmarks import serving
from benchmarks.__main__ import SITES
from tests import scratch

pytestmark = [pytest.mark.release, pytest.mark.postgresql]

#: {benchmark: {path in its last output line: value}}. Benchmarks that request pages also check each status
#: code, and that the query count is the same at both sizes.
EXPECTED = {
    "backoffice": {"record.has_same_queries": True},
    "backup": {"people": 100, "files": 4, "identical": True},
    "care": {},
    "catalogue": {},
    "crafted-input": {},
    "crowd": {"refused": 0, "signed_in": 12, "voted": 12, "subscribed": 12},
    "import": {"rows": 20},
    "life-events": {},
    "newsletter": {"emails": 20},
    "observatory": {},
    "people": {},
    "registration": {"asked": 10, "confirmed": 4, "waiting": 6, "errors": 0, "oversold": 0},
    "rush": {"stale": 0, "errors": 0},
    "search": {"documents": 5, "found_percent.tuning.queries": 100},
    "site": {"home.served_by_nginx": True, "search.served_by_nginx": False},
    "start": {},
    "vote": {"counted": 12, "lost": 0, "double": 0},
    "wordpress": {"posts": 12, "files": 22},
}


@pytest.mark.parametrize("name", SITES)
def test_benchmark_prints_the_expected_counts(name, tmp_path):
    if name in ("crowd", "site") and not serving.find_program("nginx"):
        pytest.skip("needs nginx: apt-get install nginx")
    # Each benchmark names its scratch database after this one, and two may run at once.
    url = urlsplit(os.environ["DATABASE_URL"])._replace(path=f"/bench_{name}").geturl()
    env = scratch.build_environment(tmp_path, url, BENCH_SMOKE="1")
    with scratch.start_python("-m", "benchmarks", name, env=env, stdout=subprocess.PIPE) as process:
        output, _ = process.communicate(timeout=600)
    assert process.returncode == 0
    figures = json.loads(output.splitlines()[-1])
    assert {path: reduce(getitem, path.split("."), figures) for path in EXPECTED[name]} == EXPECTED[name]
