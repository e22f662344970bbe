"""Tests that no example, default or help text names the places of a particular region."""

import ast
import csv
import re

import pytest

from tests.project.test_architecture import ROOT, list_sources

REFERENCE = ROOT / "association/organisations/reference"
ELSEWHERE = ("demo", "tests", "benchmarks")


def get_place_names():
    """Return the regions, departments and their chief towns, except Paris, which is national."""
    place_names = set()
    for name in ("regions.csv", "departments.csv"):
        with (REFERENCE / name).open(encoding="utf-8") as file:
            for row in csv.DictReader(file, delimiter=";"):
                place_names |= {row["name"], row.get("prefecture", row["name"])}
    return place_names - {"Paris"}


def get_visible_text(path):
    """Return the user-visible text of a file: a whole template, or a module's strings minus docstrings."""
    text = path.read_text()
    if path.suffix != ".py":
        return [text]
    nodes = list(ast.walk(ast.parse(text)))
    docstring_ids = {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
    return [
        node.value
        for node in nodes
        if isinstance(node, ast.Constant) and isinstance(node.value, str) and id(node) not in docstring_ids
    ]


@pytest.mark.slow
def test_no_example_is_region_specific():
    place_pattern = re.compile(rf"(?<![\w-])({'|'.join(map(re.escape, get_place_names()))})(?![\w-])")
    violations = [
        (str(path.relative_to(ROOT)), match[1])
        for path in list_sources("*.py", "*.html", "*.typ", "*.js")
        if path.relative_to(ROOT).parts[0] not in ELSEWHERE
        and "migrations" not in path.parts
        and place_pattern.search(path.read_text())
        for text in get_visible_text(path)
        for match in place_pattern.finditer(text)
    ]
    assert violations == []
