"""`make test-mutants` measures every function that a retention rule or a table policy runs."""

from fnmatch import fnmatchcase

from cms.privacy.retention import get_retention_rules
from cms.privacy.table_policies import get_table_policies
from tests.mutation.scope import SCOPE


def is_in_scope(function):
    path, name = f"{function.__module__.replace('.', '/')}.py", function.__qualname__.partition(".")[0]
    entries = (entry.partition("::") for entry in SCOPE["erasure"])
    return any(fnmatchcase(path, glob) and fnmatchcase(name, pattern or "*") for glob, _, pattern in entries)


def test_scope_lists_every_function_that_purges_or_erases():
    functions = [function for rule in get_retention_rules() for function in (rule.find_expired, rule.purge)]
    for policy in get_table_policies():
        functions += [policy.rows, policy.erase, policy.active_filter]
    assert [function for function in functions if function and not is_in_scope(function)] == []
