"""Tests that what we ship of other people's work is declared (LICENSE, static/vendor/README.md)."""

import base64
import hashlib
import re
import runpy
import subprocess
import sys
import tomllib
from fnmatch import fnmatch

import pytest
from django.conf import settings

ROOT = settings.BASE_DIR
STATIC = ROOT / "static"
VENDOR = ROOT / "static/vendor"
CODE = sorted(path for path in VENDOR.rglob("*") if path.suffix in (".js", ".mjs", ".css", ".wasm"))


def test_bill_of_materials_covers_every_vendored_file(monkeypatch):
    monkeypatch.chdir(ROOT)
    sbom = runpy.run_path(".ci/sbom")
    globs = [row[0] for row in sbom["VENDORED_ROW_PATTERN"].findall((VENDOR / "README.md").read_text())]
    paths = [*CODE, *STATIC.glob("fonts/*")]
    unlisted = [path.name for path in paths if not any(fnmatch(path, f"{STATIC}/{glob}") for glob in globs)]
    assert unlisted == ["OFL.txt"]
    [sheetjs] = [entry for entry in sbom["describe_vendored_files"]() if entry["name"] == "xlsx"]
    assert f"{sheetjs['hashes'][0]['content']}  sheetjs/" in (VENDOR / "SHA256SUMS").read_text()


def test_vendored_files_are_those_that_were_declared():
    digests = {
        f"{hashlib.sha256(path.read_bytes()).hexdigest()}  {path.relative_to(VENDOR)}" for path in CODE
    }
    assert digests == set((VENDOR / "SHA256SUMS").read_text().splitlines())


def test_minified_scripts_are_all_in_the_vendor_folder():
    minified = {
        path
        for path in STATIC.rglob("*.js")
        if any(len(line) > 1000 for line in path.read_text().splitlines())
    }
    assert minified and minified <= set(CODE)


def test_licence_names_each_library_and_the_digest_of_sheetjs():
    licence = (ROOT / "LICENSE").read_text()
    assert [path for path in CODE if f"{path.parent.relative_to(ROOT)}/\n" not in licence] == []
    digest = hashlib.sha384((VENDOR / "sheetjs/xlsx.core.min.js").read_bytes()).digest()
    assert f"sha384-{base64.b64encode(digest).decode()}" in licence


def test_uv_sync_is_held_to_the_locked_versions():
    locked = "".join(path.read_text() for path in ROOT.glob("requirements/*.txt"))
    pins = re.findall(r"^(\w.+) \\$", re.sub(r"\[.*\]", "", locked), re.MULTILINE)
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())
    assert set(project["tool"]["uv"]["constraint-dependencies"]) == set(pins), "Run `make lock`."
    assert "://" not in locked


@pytest.mark.slow
def test_audit_fails_when_it_could_audit_nothing(tmp_path):
    command = [sys.executable, ROOT / ".ci/audit"]
    result = subprocess.run(
        command, cwd=tmp_path, env={"PATH": ""}, capture_output=True, text=True, check=False
    )
    assert (result.returncode, result.stdout.splitlines()[-1]) == (3, "NOTHING was audited.")
