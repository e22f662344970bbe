"""Tests that the lists written in pyproject.toml and the Makefile keep up with the code."""

import re
import tomllib

import pytest
from django.conf import settings

from cms.core import distribution
from tests.packages import PACKAGES, PRODUCT_PACKAGES
from tests.project.test_architecture import list_sources

pytestmark = pytest.mark.lint

ROOT = settings.BASE_DIR
TOOLS = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]
CONTRACTS = {contract["name"]: contract for contract in TOOLS["importlinter"]["contracts"]}


def get_packages(modules):
    return sorted({name.partition(".")[0] for line in modules for name in line.split(" | ")} - {"**"})


def test_every_list_of_packages_matches_installed_apps():
    on_disk = sorted(path.parent.name for path in ROOT.glob("*/__init__.py"))
    assert on_disk == sorted([*PACKAGES, "benchmarks", "tests"])
    assert sorted(TOOLS["ruff"]["lint"]["isort"]["known-first-party"]) == on_disk
    assert sorted(TOOLS["importlinter"]["root_packages"]) == PACKAGES
    assert get_packages(CONTRACTS["An app knows only the apps below it"]["layers"]) == PACKAGES
    for name in ("Models know rules, not services or screens", "Services know no screen"):
        assert get_packages(CONTRACTS[name]["forbidden_modules"]) == PRODUCT_PACKAGES
    assert sorted(distribution.PACKAGES) == PACKAGES
    assert sorted(TOOLS["hatch"]["build"]["targets"]["wheel"]["packages"]) == PACKAGES
    assert sorted(TOOLS["mypy"]["files"]) == PRODUCT_PACKAGES
    assert sorted(TOOLS["coverage"]["run"]["source"]) == PRODUCT_PACKAGES
    assert re.search(r"^APPS := (.*)", (ROOT / "Makefile").read_text(), re.M)[1].split() == PRODUCT_PACKAGES


def test_wheel_and_sdist_have_what_the_container_image_has():
    targets = TOOLS["hatch"]["build"]["targets"]
    in_image = set(re.findall(r"^!(.+)", (ROOT / ".dockerignore").read_text(), re.M))
    resources = in_image - {*PACKAGES, "LICENSE", "requirements", "requirements.txt"}
    assert targets["wheel"]["force-include"] == {name: f"cms/resources/{name}" for name in resources}
    in_sdist = ("LICENSE", "pyproject.toml", *targets["sdist"]["only-include"])
    assert [name for name in in_image if not name.startswith(in_sdist)] == []


def test_ruff_requires_a_message_for_every_kind_of_business_rule_error():
    code = "".join(path.read_text() for path in list_sources(*(f"{package}/*.py" for package in PACKAGES)))
    names = {"BusinessRuleError", *re.findall(r"class (\w+)\(BusinessRuleError\)", code)}
    listed = TOOLS["ruff"]["lint"]["flake8-pytest-style"]["raises-extend-require-match-for"]
    assert set(listed) == {f"*.{name}" for name in names}


def test_mypy_reads_every_module_and_its_baseline_names_no_sensitive_one():
    assert [override for override in TOOLS["mypy"]["overrides"] if "ignore_errors" in override] == []
    errors = (ROOT / "mypy-baseline.txt").read_text().splitlines()
    paths = {error.partition(":")[0] for error in errors}
    sensitive = re.compile(r"\b(models|rules|services|querysets|people/accounts|cms/security|ops/backup)\b")
    assert sorted(filter(sensitive.search, paths)) == []
