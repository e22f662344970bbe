"""Tests that the files, commands, settings and sections named in README.md and docs/ exist."""

import re

import pytest
from django.conf import settings
from django.core.management import get_commands

from tests.project.test_architecture import list_sources

pytestmark = pytest.mark.lint

ROOT = settings.BASE_DIR
DOCUMENTS = {
    path: path.read_text()
    for path in [
        ROOT / "README.md",
        ROOT / "CONTRIBUTING.md",
        ROOT / "SECURITY.md",
        *sorted(ROOT.glob("docs/*.md")),
    ]
}
#: gunicorn and pytest set these variables themselves.
INTERNAL_VARIABLES = {"STARTED_AT", "PROMETHEUS_MULTIPROC_DIR", "PYTEST_XDIST_WORKER"}


def find_references(pattern):
    """Return a (document name, match) pair for each match of the pattern."""
    return [(path.name, name) for path, text in DOCUMENTS.items() for name in re.findall(pattern, text, re.M)]


def test_referenced_files_exist():
    """A full path or a suffix matches. Files created at runtime (var/…, DATA_DIR/…) are ignored."""
    paths = "\n".join(map(str, list_sources()))
    references = find_references(r"`((?!var/)[a-z.][\w.-]*/[\w./-]*)`")
    assert len(references) > 100
    assert [
        reference
        for reference in references
        if not (ROOT / reference[1]).exists() and f"/{reference[1]}" not in paths
    ] == []


def test_referenced_commands_exist():
    targets = re.findall(
        r"^([a-z-]+):",
        (ROOT / "Makefile").read_text() + (ROOT / "benchmarks/benchmarks.mk").read_text(),
        re.M,
    )
    assert [
        reference for reference in find_references(r"(?:`|^)make ([a-z-]+)") if reference[1] not in targets
    ] == []
    assert [
        reference
        for reference in find_references(r"(?:manage\.py|maillage manage) ([a-z_]+)")
        if reference[1] not in get_commands()
    ] == []


def test_linked_documents_and_sections_exist():
    for path, text in DOCUMENTS.items():
        for name, section in re.findall(r"\]\((?!https?:)([\w./-]*)#?([\w-]*)\)", text):
            linked = path.parent / name if name else path
            assert linked.exists(), f"{path.name}: {name}"
            assert not section or section in anchors(linked.read_text()), f"{path.name}: {name}#{section}"


def test_documents_named_in_code_exist():
    paths = list_sources("*.py", "*.html", "deploy/*", ".ci/*", "Makefile")
    names = {name for path in paths for name in re.findall(r"\bdocs/[\w/-]+\.md", path.read_text())}
    assert [name for name in names if not (ROOT / name).exists()] == []


def test_settings_reference_lists_the_variables_that_are_read():
    code = "".join(
        path.read_text()
        for path in list_sources("cms/settings/*.py", "gunicorn.conf.py", "manage.py", "cms/cli.py")
    )
    call = r"""(?:\benv\.\w+|environ\.\w+|_get_required)\(\s*["']([A-Z]\w+)"""
    read = set(re.findall(call, code)) - INTERNAL_VARIABLES
    assert read - set(re.findall(r"\w+", DOCUMENTS[ROOT / "docs/settings.md"])) == set()


def test_installation_page_names_every_option_of_the_installer():
    options = re.findall(r"^ +(--[a-z-]+)\)", (ROOT / "deploy/install").read_text(), re.M)
    assert len(options) > 5
    assert [option for option in options if option not in DOCUMENTS[ROOT / "docs/installation.md"]] == []


def anchors(text):
    """Return the anchors of a document's headings."""
    titles = re.findall(r"^#+ (.*)", text, re.M)
    return {re.sub(r"[^\w -]", "", title).lower().replace(" ", "-") for title in titles}
