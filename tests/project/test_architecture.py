"""Project-wide coding rules. Import rules between apps are in pyproject.toml."""

import ast
import os
import re
from fnmatch import fnmatch
from functools import cache
from graphlib import TopologicalSorter
from pathlib import Path

import grimp
import pytest
from django.conf import settings

from tests.packages import PACKAGES

pytestmark = pytest.mark.lint

ROOT = Path(settings.BASE_DIR)


def list_sources(*patterns):
    """List the project's files, without what is installed, vendored or generated. `*` matches slashes too."""
    return [
        path
        for path in list_all_sources()
        if not patterns or any(fnmatch(str(path.relative_to(ROOT)), pattern) for pattern in patterns)
    ]


@cache
def list_all_sources():
    ignored = [".git", "vendor", *(line.rstrip("/") for line in (ROOT / ".gitignore").read_text().split())]

    def is_source(name):
        return not any(fnmatch(name, pattern) for pattern in ignored)

    paths = []
    for parent, folders, files in os.walk(ROOT):
        folders[:] = filter(is_source, folders)
        paths += [Path(parent, name) for name in filter(is_source, files)]
    return sorted(paths)


def test_modules_have_no_import_cycle():
    """Imports inside functions count. The CycleError lists the modules, each imported by the next."""
    graph = grimp.build_graph(*PACKAGES, exclude_type_checking_imports=True, cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}
    TopologicalSorter(imports).prepare()


def test_rules_import_only_pure_django_modules():
    pure = {
        "django.db.models": {"TextChoices"},
        "django.utils.text": {"slugify"},
        "django.utils.encoding": {"punycode"},
    }
    violations = [
        f"{path.relative_to(ROOT)}: from {node.module} import {alias.name}"
        for path in list_sources("*/rules.py", "*/rules/*.py")
        for node in ast.walk(ast.parse(path.read_text()))
        if isinstance(node, ast.ImportFrom) and node.module.startswith("django")
        for alias in node.names
        if alias.name not in pure.get(node.module, ())
    ]
    assert violations == []


def find_matching_lines(pattern, paths):
    """Return the location and text of each match in these files. A match may span lines, as a tag does."""
    matches = []
    for path in paths:
        text = path.read_text()
        for match in pattern.finditer(text):
            number = text.count("\n", 0, match.start()) + 1
            matches.append(f"{path.relative_to(ROOT)}:{number}: {match[0]}")
    return matches


def test_templates_carry_no_inline_script_style_or_handler():
    inline = re.compile(
        r"<script(?![^>]*\b(src|type=.application/(ld\+)?json))|\sstyle=|<style|\son\w+=", re.I
    )
    templates = [
        path
        for path in list_sources("templates/*.html")
        if "/emails/" not in str(path) and "wagtailadmin" not in str(path)
    ]
    assert find_matching_lines(inline, templates) == []


def test_no_source_references_external_host():
    """Text may link to other sites, but every resource that a page loads is self-hosted."""
    loads = re.compile(r"""(src|srcset|@import|url\(|<link[^>]+href)\s*=?\s*["'(]*https?://""", re.I)
    source_paths = list_sources(
        "templates/*.html", "templates/*.svg", "static/*.css", "static/*.js", "cms/*.html"
    )
    assert find_matching_lines(loads, source_paths) == []


def test_no_unfinished_work_marker_is_left():
    marker = re.compile(r"\b(TODO|FIXME|XXX|lorem ipsum)\b", re.I)
    source_paths = list_sources("*.py", "*.html", "*.css", "*.js", "*.md", "Makefile")
    assert find_matching_lines(marker, [path for path in source_paths if path != Path(__file__)]) == []


def test_browser_tests_wait_for_what_they_assert():
    """`is_visible()` returns immediately, even on a half-loaded page, whereas `expect` waits."""
    non_waiting = re.compile(
        r"assert .*(\.is_(visible|hidden|checked|enabled)|\.inner_text|locator\(.*\.count)\("
    )
    assert find_matching_lines(non_waiting, list_sources("tests/browser/*.py")) == []


def test_no_form_renders_unbounded_number_of_rows():
    """Without absolute_max, posting TOTAL_FORMS=5000 makes Django spend seconds on a thousand forms."""
    unbounded = [
        f"{path.relative_to(ROOT)}:{node.lineno}"
        for path in list_sources("*.py")
        if "formset_factory(" in (text := path.read_text())
        for node in ast.walk(ast.parse(text))
        if isinstance(node, ast.Call) and ast.unparse(node.func).endswith("formset_factory")
        if "absolute_max" not in {keyword.arg for keyword in node.keywords}
    ]
    assert unbounded == []
