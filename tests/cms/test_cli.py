"""Tests of the `maillage` command of the package. `.ci/habits` runs the installed one."""

import os
import re
import sys
from unittest.mock import Mock, patch

import pytest
from django.conf import settings

from cms import cli
from cms.core import distribution

VAR = settings.BASE_DIR / "var"


@pytest.fixture
def maillage(monkeypatch):
    """Return a function that runs the command without starting anything, and returns its environment."""
    monkeypatch.setattr(cli.launcher, "launch", Mock())
    monkeypatch.setattr(cli, "execute_from_command_line", Mock())

    def call(command_line, **environment):
        monkeypatch.setattr(sys, "argv", ["maillage", *command_line.split()])
        with patch.dict(os.environ, environment, clear=True):
            cli.main()
            return dict(os.environ)

    return call


@pytest.mark.parametrize("command", ["run", "manage check"])
@pytest.mark.parametrize(
    ("options", "environment", "folder"),
    [
        ("", {}, VAR / "demo"),
        ("", {"DEMO_SIZE": "full"}, VAR / "demo-full"),
        ("", {"DEMO": "0", "DEMO_SIZE": "full"}, VAR / "site"),
        ("", {"DEMO": "false"}, VAR / "site"),
        ("--no-demo", {"DEMO": "1"}, VAR / "site"),
        ("", {"DATA_DIR": "/srv/a"}, "/srv/a"),
        ("--data-dir ~/b", {"DATA_DIR": "/srv/a", "HOME": "/srv"}, "/srv/b"),
    ],
)
def test_run_and_manage_choose_the_same_folder(maillage, command, options, environment, folder):
    assert maillage(f"{command} {options}", **environment)["DATA_DIR"] == str(folder)


@pytest.mark.parametrize(
    ("environment", "folder"),
    [({}, "/srv/.local/share/maillage/demo"), ({"XDG_DATA_HOME": "/data"}, "/data/maillage/demo")],
)
def test_package_keeps_its_data_in_the_folder_of_the_user(maillage, monkeypatch, capsys, environment, folder):
    monkeypatch.setattr(distribution, "IS_INSTALLED", True)
    assert maillage("manage check", HOME="/srv", **environment)["DATA_DIR"] == folder
    assert capsys.readouterr() == ("", f"Data folder: {folder}\n")


def test_address_follows_the_port_unless_it_is_set(maillage):
    assert maillage("run --port 8080", PORT="1")["SITE_URL"] == "http://localhost:8080"
    trial = maillage("run", SITE_URL="https://essai.example")
    assert trial["SITE_URL"] == "https://essai.example"
    assert trial["DJANGO_SETTINGS_MODULE"] == "cms.settings.dev"


@pytest.mark.parametrize("port", ["http", "0", "65536"])
def test_invalid_port_is_refused(maillage, port):
    with pytest.raises(SystemExit, match="must be a number"):
        maillage("run", PORT=port)


def test_misspelt_option_does_not_start_the_demonstration(maillage):
    with pytest.raises(SystemExit, match="2"):
        maillage("run --nodemo")


def test_manage_hands_its_other_arguments_to_django(maillage):
    maillage("manage --no-demo migrate --data x --help -v 0")
    arguments = ["maillage manage", "migrate", "--data", "x", "--help", "-v", "0"]
    cli.execute_from_command_line.assert_called_once_with(arguments)


def test_manage_has_the_production_settings_and_no_demonstration_on_a_server(maillage):
    environment = maillage("manage prepare", DATA_KEY="key")
    assert (environment["DJANGO_SETTINGS_MODULE"], environment["DEMO"]) == ("cms.settings.production", "0")


def test_data_folder_that_the_settings_cannot_create_is_named_without_traceback(maillage, monkeypatch):
    monkeypatch.setattr(cli, "settings", Mock(configured=False))
    cli.execute_from_command_line.side_effect = PermissionError(13, "Permission denied", "/srv/a")
    with pytest.raises(SystemExit, match="Permission denied: '/srv/a'"):
        maillage("manage --data-dir /srv/a backup")


def test_version_is_that_of_the_project(maillage, capsys):
    with pytest.raises(SystemExit, match="0"):
        maillage("--version")
    assert capsys.readouterr().out == f"Maillage {distribution.get_product_version()}\n"


def test_commands_of_a_server_name_its_script(maillage):
    usage = (settings.BASE_DIR / "deploy/maillage").read_text().partition("\nEND\n")[0]
    commands = set(re.findall(r"^  ([a-z][a-z-]+) .*  ", usage, re.M)) - {"manage", "cat"}
    assert commands == set(cli.SERVER_COMMANDS)
    with pytest.raises(SystemExit, match="/usr/local/sbin/maillage upgrade"):
        maillage("upgrade")


def test_installed_code_is_told_from_the_libraries_beside_it(monkeypatch, tmp_path):
    packages = tmp_path / "site-packages"
    monkeypatch.setattr(distribution, "IS_INSTALLED", True)
    monkeypatch.setattr(distribution, "CODE_DIR", packages)
    assert distribution.is_own_code(f"{packages}/training/charter/tasks.py")
    assert not distribution.is_own_code(f"{packages}/wagtail/tasks.py")
