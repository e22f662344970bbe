"""Tests that the container and PaaS files keep up with the code. Building the image is a manual step."""

import json
import re

import pytest
from django.conf import settings

ROOT = settings.BASE_DIR


def test_image_contains_every_package():
    packages = {path.parent.name for path in ROOT.glob("*/__init__.py")} - {"benchmarks", "tests"}
    included = re.findall(r"^!(.+)", (ROOT / ".dockerignore").read_text(), re.M)
    assert packages <= set(included)
    assert [name for name in included if not (ROOT / name).exists()] == []


@pytest.mark.parametrize(
    "offered",
    [
        json.loads((ROOT / "scalingo.json").read_text())["env"],
        re.findall(r"^(\w+)=", (ROOT / "deploy/container/env.example").read_text(), re.M),
    ],
    ids=["scalingo", "compose"],
)
def test_every_required_setting_is_asked_for(offered):
    required = re.findall(r'_get_required\(\s*"(\w+)"', (ROOT / "cms/settings/production.py").read_text())
    assert required
    assert set(required) <= set(offered)
