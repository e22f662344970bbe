"""Where the time of the tests went; fails if one of them ran in no lane.

    python .ci/lanes.py FOLDER-OF-JUNIT-REPORTS < names of all tests

The names are what `pytest --collect-only -q` prints.
"""

import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

ran, skipped = set(), {}
#: (folder of tests, lane) → seconds of all workers together.
seconds = Counter()
lanes = []
for report in sorted(Path(sys.argv[1]).glob("*.xml")):
    lanes.append(report.stem)
    for case in ElementTree.parse(report).iter("testcase"):
        name = f"{case.get('classname')}.{case.get('name')}"
        seconds[name.split(".")[1], report.stem] += float(case.get("time", 0))
        reason = case.find("skipped")
        if reason is None:
            ran.add(name)
        else:
            skipped[name] = reason.get("message", "")

by_folder = Counter()
for (folder, _), spent in seconds.items():
    by_folder[folder] += spent
by_lane = {lane: sum(spent for (_, where), spent in seconds.items() if where == lane) for lane in lanes}
print("Seconds of tests, of all workers together, by folder and lane (the manifest’s are mostly waiting)")
print(f"{'':14}{'all':>10}", *(f"{lane:>10}" for lane in lanes), sep="  ")
print(f"{'all':14}{by_folder.total():10.0f}", *(f"{by_lane[lane]:10.0f}" for lane in lanes), sep="  ")
for folder, spent in by_folder.most_common():
    print(f"{folder:14}{spent:10.0f}", *(f"{seconds[folder, lane]:10.0f}" for lane in lanes), sep="  ")

collected = set()
for line in sys.stdin:
    file, separator, test = line.strip().partition("::")
    if separator and file.endswith(".py"):
        # What stands between brackets is a value of the test: an IPv6 address has colons of its own.
        function, bracket, value = test.partition("[")
        collected.add(f"{file[:-3]}.{function}".replace("/", ".").replace("::", ".") + bracket + value)

never = (collected | skipped.keys()) - ran
for name in sorted(never):
    print(f"ran in no lane: {name} ({skipped.get(name, 'deselected')})")
print(f"{len(ran)} tests ran in {len(lanes)} lanes; {len(never)} in none")
sys.exit(1 if never or not ran or not collected else 0)
