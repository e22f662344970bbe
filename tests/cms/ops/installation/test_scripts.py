"""The parts of the server scripts that need no server. `make test-install` runs the rest."""

import ast
import re
import subprocess
import sys
from pathlib import Path
from unittest import mock

import pytest
from django.conf import settings
from django.core.management import CommandError, call_command

from cms.core.distribution import get_product_version
from cms.ops.installation.management.commands import collectstatic
from cms.site.page_cache.nginx import render_nginx_config

#: The program behind this virtual environment, and behind any link or shim.
PYTHON = Path(sys._base_executable).resolve()
#: `--check` has apt simulate the installation, which takes seconds.
WITHOUT_APT = "apt-get() { false; }; export -f apt-get;"
needs_shared_python = pytest.mark.skipif(
    not PYTHON.is_relative_to("/opt") and not PYTHON.is_relative_to("/usr"),
    reason="A server could not use this Python.",
)


def run(script):
    return subprocess.run(
        ["bash", "-c", script], cwd=settings.BASE_DIR, capture_output=True, text=True, check=False
    )


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("--host https://reseau.example", "sans https://"),
        ("--email contact", "une adresse e-mail"),
        ("--smtp mail.example", "--smtp attend"),
        ("--certificate cert.pem", "vont ensemble"),
        ("--restore missing.tar --secrets README.md", "missing.tar est introuvable"),
        ("--certificate README.md --key README.md", "n’est pas un certificat"),
        ("--restore README.md --secrets README.md", "ni le secret_key d’un essai"),
        ("--time-zone Martinique", "--time-zone attend"),
        ("--local missing", "n’en est pas un"),
        ("--version", "Il manque la valeur"),
    ],
)
def test_installer_refuses_bad_arguments(arguments, message):
    process = run(f"deploy/install --check --host a.example --email a@a.example {arguments}")
    assert process.returncode == 1
    assert message in process.stderr


def test_settings_file_is_read_without_being_run(tmp_path):
    file = tmp_path / "maillage.env"
    file.write_text("# A=comment\nA=$(false) & b=c\nB=\"two words\"\nC='quoted'\nD=\n")
    process = run(f". deploy/common.sh; read_settings {file}")
    assert process.stdout.splitlines() == ["A=$(false) & b=c", "B=two words", "C=quoted", "D="]


def test_secrets_file_saved_on_windows_gives_the_same_keys(tmp_path):
    file = tmp_path / "maillage-secrets.txt"
    file.write_bytes(b"SECRET_KEY=signs\r\nAGE-SECRET-KEY-1A\r\n")
    values = f'"$(get_setting SECRET_KEY {file})" "$(read_private_keys <{file})"'
    assert run(f". deploy/common.sh; printf '[%s]' {values}").stdout == "[signs][AGE-SECRET-KEY-1A]"


def test_refusal_of_a_command_loses_its_english_prefix_and_keeps_its_exit_code():
    command = "refuse() { echo Lecture; echo 'CommandError: Archive illisible.' >&2; return 3; }"
    process = run(f"set -o pipefail; . deploy/common.sh; {command}; without_error_prefix refuse")
    assert (process.stdout, process.stderr, process.returncode) == ("Lecture\n", "Archive illisible.\n", 3)


@pytest.fixture
def copy(tmp_path):
    """Return a plain copy of the scripts, with a file in place of each other part of the source."""
    folder = tmp_path / "maillage main"
    folder.mkdir()
    for part in run(". deploy/common.sh; list_parts .").stdout.split():
        (folder / part).write_text("")
    run(f"rm '{folder}/deploy'; cp -r deploy .dockerignore pyproject.toml '{folder}'")
    return folder


def check(folder, options=""):
    """Return the name under which the installer would install a folder."""
    process = run(f"{WITHOUT_APT} bash '{folder}/deploy/install' --check {options}")
    assert process.returncode == 0, process.stderr
    return re.search(r"Maillage (\S+)\.", process.stdout)[1]


def commit(folder):
    git = "git -c user.name=Test -c user.email=test@reseau.example"
    script = f"{git} init -q && {git} add . && {git} commit -q --no-gpg-sign -m Test && {git} rev-parse HEAD"
    return run(f"cd '{folder}' && {script}").stdout[:10]


def test_readme_command_passes_the_check_on_this_folder():
    command = re.search(r"^deploy/install .*", (settings.BASE_DIR / "README.md").read_text(), re.M)[0]
    process = run(f"{command} --check </dev/null")
    assert (process.returncode, process.stderr) == (0, "")


def test_release_is_named_by_its_version_and_its_commit_or_else_its_files(copy):
    version = get_product_version()
    unpacked = check(copy)
    assert unpacked.startswith(f"{version}-copie-")
    first = commit(copy)
    assert check(copy) == f"{version}-{first}"
    (copy / "cms").write_text("changed")
    assert check(copy) not in (unpacked, f"{version}-{first}")
    assert commit(copy) in check(copy)
    assert check(copy, "--version HEAD~1") == f"{version}-{first}"
    assert "ne connaît pas" in run(f"'{copy}/deploy/install' --check --version v9.9.9").stderr


def test_what_a_trial_leaves_beside_the_code_is_not_installed(copy):
    before = check(copy)
    (copy / "var").mkdir()
    for name in ("var/secret_key", "maillage-2027.tar", "deploy/container/.env"):
        (copy / name).write_text("secret")
    assert check(copy) == before


def test_incomplete_copy_is_refused(copy):
    (copy / "templates").unlink()
    process = run(f"'{copy}/deploy/install' --check")
    assert process.returncode == 1
    assert "Il manque templates" in process.stderr


def write_program(path, script):
    path.write_text(f"#!/bin/sh\n{script}\n")
    path.chmod(0o755)


def require_python(folder, minor=sys.version_info.minor):
    """Look for a Python in this folder only, and print it."""
    machine = f"PYTHON_SEARCH_PATH={folder} python_minor={minor}"
    return run(f'set -euo pipefail; . deploy/common.sh; {machine}; require_python; echo "$python"')


@needs_shared_python
def test_python_is_found_behind_a_shim_after_those_that_do_not_suit(tmp_path):
    minor = sys.version_info.minor
    write_program(tmp_path / f"python3.{minor}", "echo 'pyenv: command not found' >&2; exit 127")
    write_program(tmp_path / f"python3.{minor + 1}", "echo /root/.pyenv/bin/python3")
    write_program(tmp_path / "python3", f'exec {sys.executable} "$@"')
    process = require_python(tmp_path)
    assert (process.stdout, process.stderr) == (f"{PYTHON}\n", "")


def test_older_python_is_refused(tmp_path):
    minor = sys.version_info.minor + 1
    (tmp_path / "python3").symlink_to(PYTHON)
    process = require_python(tmp_path, minor)
    assert process.returncode == 1
    assert f"Il faut installer Python 3.{minor} ou plus récent" in process.stderr
    assert f"/usr/local/bin/python3.{minor}" in process.stderr


@pytest.mark.parametrize(
    ("path", "reason"),
    [
        ("/root/.pyenv/bin/python3", "ne voient pas /root"),
        ("/home/anne/.local/bin/python3", "ne voient pas /home"),
        ("/var/tmp/python3", "ne voient pas /var/tmp"),
        ("/opt/missing/python3", "ne pourrait pas le lancer"),
    ],
)
def test_python_that_the_services_could_not_run_is_named_with_the_reason(tmp_path, path, reason):
    write_program(tmp_path / "python3", f"echo {path}")
    process = require_python(tmp_path)
    assert process.returncode == 1
    assert re.search(f"^{path} ne convient pas.*{reason}", process.stderr, re.M)


def test_python_without_venv_or_tls_is_refused():
    code = "import sys; sys.modules.update(ensurepip=None, ssl=None); exec(sys.argv[1])"
    stripped = f'as_anybody() {{ {sys.executable} -c "{code}" "${{@: -1}}"; }}'
    process = run(f". deploy/common.sh; {stripped}; describe_python_fault /usr/bin/python3")
    assert process.stdout == "il lui manque ensurepip, ssl\n"


def test_check_asks_for_the_python_of_the_version_to_install(copy):
    commit(copy)
    run(f"""sed -i 's/^requires-python = .*/requires-python = ">=3.99"/' '{copy}/pyproject.toml'""")
    command = f"{WITHOUT_APT} '{copy}/deploy/install' --check"
    assert "Il faut installer Python 3.99" in run(command).stdout
    assert "3.99" not in run(f"{command} --version HEAD").stdout


def test_environment_is_not_shared_between_two_pythons(tmp_path):
    def get_name(program, version):
        write_program(tmp_path / program, f"echo Python {version}")
        return run(f". deploy/common.sh; python={tmp_path / program}; get_environment_name .").stdout

    name = get_name("first", "3.15.1")
    assert get_name("first", "3.15.1") == name
    assert get_name("first", "3.16.0") != name
    assert get_name("second", "3.15.1") != name


def test_manage_names_the_step_on_a_python_older_than_the_scripts_ask_for():
    minor = int(run(". deploy/common.sh; read_python_minor <pyproject.toml").stdout)
    source = (settings.BASE_DIR / "manage.py").read_text()
    code = compile(ast.parse(source, feature_version=(3, 11)), "manage.py", "exec")
    with mock.patch.object(sys, "version_info", (3, minor - 1, 9)), pytest.raises(SystemExit) as refusal:
        exec(code, {"__name__": "manage"})
    assert f"Python 3.{minor} ou plus récent" in refusal.value.code
    assert "/root/maillage/deploy/maillage upgrade /root/maillage" in refusal.value.code


@pytest.mark.parametrize(("needs", "is_refused"), [("/a 60 /b 40", False), ("/a 60 /b 41", True)])
def test_space_needed_on_one_disk_is_added_up(needs, is_refused):
    process = run(f". deploy/common.sh; get_disk() {{ echo / 100; }}; require_space {needs}")
    assert ("Il faut 101 Mo libres sur le disque /" in process.stderr) == is_refused
    assert process.returncode == is_refused


@pytest.mark.parametrize(
    ("upstream", "target"),
    [
        ("unix:/run/maillage/web.sock", "--unix-socket /run/maillage/web.sock http://localhost/page/"),
        ("127.0.0.1:8000", "127.0.0.1 http://127.0.0.1:8000/page/"),
    ],
)
def test_site_is_awaited_where_the_nginx_configuration_of_its_release_reaches_it(tmp_path, upstream, target):
    text = render_nginx_config(upstream=upstream, certificates="/etc/certificates")
    (tmp_path / "nginx.conf").write_text(text)
    process = run(f'. deploy/common.sh; CURRENT={tmp_path}; curl() {{ echo "$@"; }}; get_http_status /page/')
    assert process.stdout.strip().endswith(target)


def test_mistyped_setting_is_named_and_none_of_the_installer(tmp_path):
    scripts = "".join((settings.BASE_DIR / "deploy" / name).read_text() for name in ("install", "maillage"))
    names = {*re.findall(r"set_(?:setting|default) ([A-Z_]+)", scripts), "NGINX_OPTIONS", "HTTPS_PROXY"}
    file = tmp_path / "maillage.env"
    file.write_text("".join(f"{name}=1\n" for name in [*names, "BACKUP_OFSITE_URL", "OIDC_CLIENT"]))
    process = run(f". deploy/common.sh; list_unknown_settings {file} docs/settings.md")
    assert process.stdout.split() == ["BACKUP_OFSITE_URL", "OIDC_CLIENT"]


def test_local_folder_that_others_can_change_is_refused(tmp_path):
    command = f"deploy/install --check --local {tmp_path}"
    tmp_path.chmod(0o777)
    assert "Seul root doit pouvoir modifier" in run(command).stderr
    (tmp_path / "settings.py").symlink_to("/etc/passwd")
    assert "lien symbolique" in run(command).stderr


def test_release_name_follows_the_local_folder_but_not_its_hidden_files(tmp_path):
    command = f". deploy/common.sh; get_local_suffix {tmp_path}"
    (tmp_path / "settings.py").write_text("A = 1")
    suffix = run(command).stdout
    (tmp_path / ".git").write_text("")
    assert run(command).stdout == suffix
    (tmp_path / "settings.py").write_text("A = 2")
    assert run(command).stdout != suffix


def test_units_of_another_release_are_removed_and_those_of_the_administrator_are_kept(tmp_path):
    folders = {
        "releases/former/deploy/systemd": ["maillage-web.service", "maillage-dropped.service"],
        "releases/new/deploy/systemd": ["maillage-web.service", "maillage-added.timer"],
        "units": ["maillage-web.service", "maillage-dropped.service", "maillage-own.service"],
    }
    for folder, names in folders.items():
        (tmp_path / folder).mkdir(parents=True)
        for name in names:
            (tmp_path / folder / name).write_text(folder)
    machine = f'RELEASES={tmp_path}/releases UNITS={tmp_path}/units; systemctl() {{ echo "$@"; }}'
    process = run(f"set -e; . deploy/common.sh; {machine}; install_units $RELEASES/new")
    assert process.stdout.splitlines() == ["disable --quiet --now maillage-dropped.service", "daemon-reload"]
    assert {path.name: path.read_text() for path in (tmp_path / "units").iterdir()} == {
        "maillage-web.service": "releases/new/deploy/systemd",
        "maillage-added.timer": "releases/new/deploy/systemd",
        "maillage-own.service": "units",
    }


def test_build_by_a_command_that_writes_no_release_settings_stops_and_names_the_step(monkeypatch):
    monkeypatch.setattr(collectstatic, "RELEASES_DIR", settings.BASE_DIR.parent)
    with pytest.raises(CommandError, match="/root/maillage/deploy/maillage upgrade /root/maillage"):
        call_command("collectstatic", interactive=False)
