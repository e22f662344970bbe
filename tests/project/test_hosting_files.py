"""Tests that the container files keep up with the code. Building the image is a manual step."""

import re

import pytest
from django.conf import settings

pytestmark = pytest.mark.lint

ROOT = settings.BASE_DIR


def test_image_contains_every_package():
    packages = {path.parent.name for path in ROOT.glob("*/__init__.py")} - {"benchmarks", "tests"}
    included = re.findall(r"^!(.+)", (ROOT / ".dockerignore").read_text(), re.M)
    assert packages <= set(included)
    assert [name for name in included if not (ROOT / name).exists()] == []


def test_every_required_setting_is_asked_for():
    offered = re.findall(r"^(\w+)=", (ROOT / "deploy/container/env.example").read_text(), re.M)
    required = re.findall(r'_get_required\(\s*"(\w+)"', (ROOT / "cms/settings/production.py").read_text())
    assert required
    assert set(required) <= set(offered)
