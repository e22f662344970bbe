"""How the tests are shared between the parallel processes of pytest-xdist."""

from xdist.scheduler import LoadScopeScheduling

#: The tests of these files are long and independent, so they are handed out one at a time.
BY_TEST = (
    "tests/cms/ops/installation/test_releases.py",
    "tests/project/test_benchmarks.py",
    "tests/project/test_permissions.py",
)
#: These folders take too long for one process, so they are handed out file by file.
BY_FILE = ("tests/journeys/", "tests/browser/", "tests/cms/ops/", "tests/project/")
#: These files use the same S3 server, which takes several seconds to start.
WITH_OBJECT_STORE = ("tests/cms/ops/backup/test_offsite.py", "tests/cms/storage/test_object_store.py")
#: These tests take long for their number. Started last, one would keep a core busy and the others idle.
FIRST = (
    "tests/browser/test_every_screen.py",
    "tests/cms/ops/backup/test_conversion.py",
    "tests/demo",
    "tests/association/governance",
    *BY_TEST,
    *BY_FILE,
)


class FolderScheduling(LoadScopeScheduling):
    """A scheduler that gives each folder to one process, those of FIRST and then the largest first.

    The tests of a folder share data and templates, which each process would otherwise build and compile. In
    particular, the demonstration is loaded only once.
    """

    def _assign_work_unit(self, node) -> None:
        for prefix in reversed(FIRST):
            for scope in reversed([scope for scope in self.workqueue if scope.startswith(prefix)]):
                self.workqueue.move_to_end(scope, last=False)
        super()._assign_work_unit(node)

    def _split_scope(self, nodeid: str) -> str:
        path = nodeid.partition("::")[0]
        if path in BY_TEST:
            return nodeid
        if path in WITH_OBJECT_STORE:
            return "object store"
        return path if path.startswith(BY_FILE) else path.rpartition("/")[0]
