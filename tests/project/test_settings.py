"""Tests that production settings require explicit configuration and are secure at startup."""

import io
import json
import logging
import os
import re
import subprocess
import sys
from unittest.mock import patch

import pytest
from django.conf import settings

import manage
from cms.ops.jobs import views as jobs_views
from tests.project.test_architecture import list_sources

pytestmark = pytest.mark.slow

GOOD = {
    "SECRET_KEY": "k3Y-" * 5 + "".join(chr(97 + n % 26) for n in range(40)),
    "DATA_KEY": "d4Ta-" * 5 + "".join(chr(97 + n % 26) for n in range(40)),
    "SITE_URL": "https://reseau.example",
    "ALLOWED_HOSTS": "reseau.example",
    "DEFAULT_FROM_EMAIL": "contact@reseau.example",
}


def run_python(*arguments, folder, module="cms.settings.production", **environment):
    env = {"DJANGO_SETTINGS_MODULE": module, "DATA_DIR": str(folder), "PATH": "", **environment}
    return subprocess.run(
        [sys.executable, *arguments],
        env=env,
        cwd=settings.BASE_DIR,
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )


def start(folder, **environment):
    return run_python("-c", "import cms.settings.production", folder=folder, **environment)


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"SECRET_KEY": ""}, "Il manque SECRET_KEY"),
        ({"SECRET_KEY": "court"}, "SECRET_KEY est trop court"),
        ({"DATA_KEY": ""}, "Il manque DATA_KEY"),
        ({"DATA_KEY": GOOD["SECRET_KEY"]}, "DATA_KEY doit être une autre clé"),
        ({"NEWSLETTER_WEBHOOK_SECRET": "reseau:secret"}, "NEWSLETTER_WEBHOOK_SECRET est trop court"),
        ({"METRICS_TOKEN": "secret"}, "METRICS_TOKEN est trop court"),
        ({"SITE_URL": ""}, "Il manque SITE_URL"),
        ({"ALLOWED_HOSTS": ""}, "Il manque ALLOWED_HOSTS"),
        ({"ALLOWED_HOSTS": "*"}, "ALLOWED_HOSTS doit nommer"),
        ({"ALLOWED_HOSTS": "reseau.example,*"}, "ALLOWED_HOSTS doit nommer"),
        ({"DEMO": "1"}, "DEMO est refusé en production"),
    ],
)
def test_production_refuses_to_start_with_invalid_setting(tmp_path, changes, message):
    result = start(tmp_path, **GOOD | changes)
    assert result.returncode != 0
    assert message in result.stderr.splitlines()[-1]


def test_production_starts_once_configured(tmp_path):
    assert start(tmp_path, **GOOD).returncode == 0


def test_wsgi_module_defaults_to_production_settings():
    text = (settings.BASE_DIR / "cms/wsgi.py").read_text()
    assert 'setdefault("DJANGO_SETTINGS_MODULE", "cms.settings.production")' in text


@pytest.mark.parametrize(
    ("environment", "module"),
    [
        ({}, "cms.settings.dev"),
        ({"SITE_URL": "http://localhost:8001"}, "cms.settings.dev"),
        ({"SITE_URL": GOOD["SITE_URL"]}, "cms.settings.production"),
        ({"DATA_KEY": GOOD["DATA_KEY"]}, "cms.settings.production"),
        ({"DJANGO_SETTINGS_MODULE": "cms.settings.production"}, "cms.settings.production"),
    ],
)
def test_manage_defaults_to_development_settings_except_on_a_server(environment, module):
    with patch.dict(os.environ, environment, clear=True):
        manage.set_default_settings()
        assert os.environ["DJANGO_SETTINGS_MODULE"] == module


@pytest.mark.parametrize(
    ("changes", "expected"),
    [({}, "False False"), ({"SECURE_HSTS_INCLUDE_SUBDOMAINS": "1", "SECURE_HSTS_PRELOAD": "1"}, "True True")],
)
def test_hsts_covers_subdomains_only_on_request(tmp_path, changes, expected):
    script = (
        "from cms.settings.production import *; print(SECURE_HSTS_INCLUDE_SUBDOMAINS, SECURE_HSTS_PRELOAD)"
    )
    assert run_python("-c", script, folder=tmp_path, **GOOD, **changes).stdout.strip() == expected


@pytest.mark.parametrize(("gigabytes", "workers"), [(1, 1), (2, 2)])
def test_gunicorn_worker_count_follows_server_memory(tmp_path, gigabytes, workers):
    script = f"""
import gc, os, runpy
os.sysconf = {{"SC_PHYS_PAGES": {gigabytes} * 250_000, "SC_PAGE_SIZE": 4096}}.get
config = runpy.run_path("gunicorn.conf.py")
config["pre_fork"](None, None)
print(config["workers"], gc.isenabled())
"""
    assert run_python("-c", script, folder=tmp_path).stdout.split() == [str(workers), "True"]


def test_preloaded_site_has_no_connection_or_thread_for_forks_to_inherit(tmp_path):
    script = """
import threading, cms.wsgi
from django.db import connection
print(connection.connection, threading.active_count())
"""
    result = run_python("-c", script, folder=tmp_path, **GOOD)
    assert result.stdout.split() == ["None", "1"], result.stderr


def test_s3_storages_serve_files_from_site_domain(tmp_path):
    script = "import json; from cms.settings.production import STORAGES; print(json.dumps(STORAGES))"
    result = run_python(
        "-c", script, folder=tmp_path, **GOOD, S3_BUCKET="maillage", S3_ENDPOINT_URL="https://s3.example"
    )
    storages = json.loads(result.stdout)
    assert storages["default"]["OPTIONS"]["custom_domain"] == "reseau.example"
    assert storages["private"]["OPTIONS"]["location"] == "private"
    assert storages["private"]["OPTIONS"]["custom_domain"] == "reseau.example"  # Avoids signed S3 URLs.
    assert storages["staticfiles"]["BACKEND"].startswith("whitenoise")


def test_concurrent_processes_generate_one_secret_key(tmp_path):
    command = [sys.executable, "-c", "from cms.settings.dev import SECRET_KEY; print(SECRET_KEY)"]
    env = {"DATA_DIR": str(tmp_path / "new"), "PATH": ""}
    processes = [
        subprocess.Popen(command, env=env, cwd=settings.BASE_DIR, stdout=subprocess.PIPE, text=True)
        for _ in range(6)
    ]
    keys = {process.communicate(timeout=60)[0].strip() for process in processes}
    assert len(keys) == 1
    assert len(keys.pop()) >= 50
    key_files = list((tmp_path / "new").glob("secret_key*"))
    assert [path.name for path in key_files] == ["secret_key"]
    assert key_files[0].stat().st_mode & 0o077 == 0


SECRETS = {
    "a private key": re.compile(r"-----BEGIN [A-Z ]*PRIVATE KEY-----"),
    "a cloud key": re.compile(r"\bAKIA[0-9A-Z]{16}\b"),
    "a signing key": re.compile(
        r"(?:SECRET|DATA)_KEY\s*=\s*[\"'](?!only-for-the-tests|\$\()[^\"']{20,}[\"']"
    ),
    "an account on a server": re.compile(
        r"(?:smtp|postgres|redis)s?://\w+:(?!maillage@|password@|secret@|…|\$?\{)[^\s@/]{6,}@"
    ),
}


def test_the_repository_holds_no_secret():
    matches = []
    for path in list_sources():
        relative_path = path.relative_to(settings.BASE_DIR)
        if not path.is_file() or path.stat().st_size > 1_000_000:
            continue
        text = path.read_text(errors="ignore")
        matches += [f"{relative_path}: {kind}" for kind, pattern in SECRETS.items() if pattern.search(text)]
    assert matches == []


def test_secret_scan_detects_sample_secrets():
    assert SECRETS["a signing key"].search("SECRET_KEY = " + '"' + "x" * 50 + '"')
    assert SECRETS["a cloud key"].search("AKIA" + "A" * 16)
    assert SECRETS["an account on a server"].search("smtp://" + "reseau:motdepasse@mail.example:587")


@pytest.fixture
def log(monkeypatch, tmp_path):
    """Capture the output of the stderr log handler, with request errors logged as in production."""
    script = (
        "from cms.settings.production import LOGGING; print(LOGGING['loggers']['django.request']['level'])"
    )
    request_logger = logging.getLogger("django.request")
    original_level = logging.getLogger("django.request").level
    request_logger.setLevel(run_python("-c", script, folder=tmp_path, **GOOD).stdout.strip())
    stream = io.StringIO()
    (handler,) = (candidate for candidate in logging.getLogger().handlers if candidate.get_name() == "stderr")
    monkeypatch.setattr(handler, "stream", stream)
    yield stream
    request_logger.setLevel(original_level)


@pytest.mark.django_db
def test_error_is_logged_with_page_reference_and_no_personal_data(client, monkeypatch, log):
    def broken():
        row = "appeler\nle soir, Jeanne Dupont"
        raise RuntimeError(f"camille.martin@exemple.invalid\nDETAIL:  Failing row contains (Martin, {row}).")

    def quoted_again():
        try:
            broken()
        except RuntimeError as error:
            raise ValueError("what came of it") from error

    monkeypatch.setattr(jobs_views, "run_health_checks", quoted_again)
    client.raise_request_exception = False
    response = client.get("/health/", {"secret": "valeur"})

    assert response.status_code == 500
    (line,) = (json.loads(line) for line in log.getvalue().splitlines() if '"ERROR"' in line)
    assert line["reference"] == response["X-Request-Reference"]
    assert line["reference"] in response.text
    assert "RuntimeError" in line["exception"]
    assert "what came of it" in line["exception"]
    for private_value in ("camille", "Martin", "Dupont", "valeur"):
        assert private_value not in log.getvalue()


@pytest.mark.django_db
def test_crafted_url_cannot_inject_log_line(client, log):
    logging.getLogger("cms").warning("Not Found: %s", '/\n{"level": "INFO"}\x1b[31m')
    assert len(log.getvalue().splitlines()) == 1
    assert "\x1b" not in log.getvalue()
