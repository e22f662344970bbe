"""Every service that writes is called by a quick test. CONTRIBUTING.md says what that test asserts."""

import pytest

from tests.project.writing_services import (
    find_writing_functions,
    list_named_functions,
    list_writing_services,
)


def test_every_writing_service_is_called_by_a_quick_test(request):
    options = request.config.option
    if options.file_or_dir or options.keyword or options.markexpr != "quick":
        pytest.skip("needs all the quick tests: make test")
    named = list_named_functions(request.session.items)
    untested = [service for service in list_writing_services() if service not in named]
    assert not untested, "No quick test calls these services:\n" + "\n".join(untested)


@pytest.mark.parametrize(
    ("source", "writing"),
    [
        ("@transaction.atomic\ndef admit(): pass", ["admit"]),
        ("def close(): rows.update(closed=True)", ["close"]),
        ("def admit(): _log()\ndef _log(): audit.record()", ["admit"]),
        ("def count(): totals.update(other)", []),
        ("def walk(): _walk()\ndef _walk(): _walk()", []),
    ],
)
def test_a_public_function_writes_by_itself_or_through_its_helpers(source, writing):
    assert find_writing_functions(source) == writing
