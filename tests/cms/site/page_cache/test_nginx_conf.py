"""Tests of `manage.py nginx_conf`: upstream address, client IP addresses and error pages."""

import re
import socket
import subprocess
from contextlib import ExitStack, contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from io import StringIO
from threading import Thread

import pytest
from django.core.management import CommandError, call_command

from benchmarks.serving import free_port
from cms.site.page_cache.management.commands.nginx_conf import get_upstream_address
from cms.site.page_cache.nginx import get_https_directives, render_nginx_config
from tests.cms.site.page_cache import servers
from tests.cms.site.page_cache.servers import get

needs_nginx = pytest.mark.skipif(servers.find_nginx() is None, reason="needs nginx: apt-get install nginx")


@pytest.fixture
def localhost(settings):
    settings.SITE_URL = "http://localhost"
    settings.ALLOWED_HOSTS = ["localhost"]


@pytest.mark.parametrize(
    ("bind", "reached"),
    [
        ("127.0.0.1:8010", "127.0.0.1:8010"),
        ("0.0.0.0:8010", "127.0.0.1:8010"),
        ("unix:/run/maillage.sock", "unix:/run/maillage.sock"),
    ],
)
def test_upstream_matches_gunicorn_bind_address(bind, reached):
    assert get_upstream_address(bind) == reached


@pytest.mark.parametrize(
    ("version", "shared", "http2"),
    [
        ((1, 22, 1), False, ["listen 443 ssl http2;", "listen [::]:443 ssl http2;"]),
        ((1, 22, 1), True, []),
        ((1, 25, 1), False, ["http2 on;"]),
        ((1, 26, 3), True, ["http2 on;"]),
    ],
)
def test_http2_is_asked_in_the_words_of_the_version_and_never_for_other_sites(version, shared, http2):
    assert [line for line in get_https_directives(version, shared=shared) if "http2" in line] == http2


@pytest.mark.parametrize("shared", [True, False])
def test_first_server_refuses_unknown_names_only_beside_other_sites(localhost, shared):
    text = render_nginx_config(upstream="127.0.0.1:8000", certificates="/etc/certificates", shared=shared)
    first_server = text.split("\nserver {")[1]
    assert ("ssl_reject_handshake on;" in first_server) == shared


@pytest.fixture
def echo():
    """Yield the port of a server that echoes the X-Forwarded-For and X-Forwarded-Proto headers."""

    class Echo(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.end_headers()
            forwarded_headers = (self.headers["X-Forwarded-For"], self.headers["X-Forwarded-Proto"])
            self.wfile.write(" ".join(forwarded_headers).encode())

        def log_message(self, *arguments):
            """Nothing to say on the terminal."""

    with HTTPServer(("127.0.0.1", 0), Echo) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield server.server_port
        server.shutdown()


@needs_nginx
@pytest.mark.parametrize(
    ("front", "visitor"),
    [("127.0.0.1", "203.0.113.5"), ("192.0.2.1", "127.0.0.1")],
    ids=["said by what ends HTTPS", "said by anybody else"],
)
@pytest.mark.slow
def test_forwarded_ip_address_is_trusted_only_from_tls_proxy(settings, tmp_path, echo, front, visitor):
    settings.SITE_URL = "https://localhost"
    settings.ALLOWED_HOSTS = ["localhost"]
    port = free_port()
    output = StringIO()
    arguments = ("--plain", f"127.0.0.1:{port}", "--upstream", f"127.0.0.1:{echo}", "--logs", str(tmp_path))
    with pytest.raises(CommandError, match="--front"):
        call_command("nginx_conf", *arguments)
    call_command("nginx_conf", *arguments, "--front", front, stdout=output)
    servers.write_nginx_files(tmp_path, output.getvalue())
    command = [servers.find_nginx(), "-c", str(tmp_path / "nginx.conf"), "-e", str(tmp_path / "error.log")]
    with servers.run_process(command):
        servers.wait_for_port(port)
        forwarded = {"X_Forwarded_For": "203.0.113.5", "X_Forwarded_Proto": "https"}
        assert get(port, "/compte/login/", **forwarded)[1] == f"{visitor} https"


@contextmanager
def nginx_proxy(upstream, folder, edit=str):
    """Run nginx with the shipped configuration, changed by `edit`, and yield its port."""
    port = free_port()
    text = render_nginx_config(
        upstream=f"127.0.0.1:{upstream}", certificates="", plain=f"127.0.0.1:{port}", logs=str(folder)
    )
    servers.write_nginx_files(folder, edit(text))
    command = [servers.find_nginx(), "-c", str(folder / "nginx.conf"), "-e", str(folder / "error.log")]
    with servers.run_process(command):
        servers.wait_for_port(port)
        yield port


@needs_nginx
@pytest.mark.slow
@pytest.mark.parametrize("path", ["/compte/login/", "/espace/instances/voter/", "/documents/1/film.mp4"])
def test_300_simultaneous_requests_from_one_ip_address_all_reach_the_site(tmp_path, localhost, path):
    with (
        socket.create_server(("127.0.0.1", 0), backlog=300) as site,
        nginx_proxy(site.getsockname()[1], tmp_path) as port,
        ExitStack() as connections,
    ):
        site.settimeout(10)
        for _ in range(300):
            browser = connections.enter_context(socket.create_connection(("127.0.0.1", port)))
            browser.sendall(f"GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode())
        for _ in range(300):  # None is answered, so all are in progress together.
            connections.enter_context(site.accept()[0])


@needs_nginx
@pytest.mark.slow
@pytest.mark.parametrize("path", ["/", "/admin/", "/espace/activite/deposer/", "/media/image.png"])
def test_nginx_serves_french_502_and_429_pages(tmp_path, localhost, path, refusing_port):
    def allow_two_requests(text):
        return re.sub(r"burst=\d+", "burst=1", re.sub(r"rate=\d+r/s", "rate=1r/m", text))

    with nginx_proxy(refusing_port, tmp_path, allow_two_requests) as port:
        pages = [get(port, path) for _ in range(3)]
    assert [response.status for response, _ in pages] == [502, 502, 429]
    assert "<h1>Le site est momentanément indisponible</h1>" in pages[0][1]
    assert "<h1>Trop de demandes</h1>" in pages[2][1]
    assert {response.headers["Content-Type"] for response, _ in pages} == {"text/html; charset=utf-8"}


@needs_nginx
@pytest.mark.slow
def test_https_configuration_passes_nginx_syntax_check(tmp_path, localhost):
    subject = "/CN=localhost"
    command = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "1", "-subj", subject]
    keys = ["-keyout", str(tmp_path / "privkey.pem"), "-out", str(tmp_path / "fullchain.pem")]
    subprocess.run([*command, *keys], check=True, capture_output=True)
    output = StringIO()
    call_command("nginx_conf", "--logs", str(tmp_path), "--certificates", str(tmp_path), stdout=output)
    servers.write_nginx_files(tmp_path, output.getvalue())
    result = subprocess.run(
        [servers.find_nginx(), "-t", "-c", str(tmp_path / "nginx.conf"), "-e", str(tmp_path / "error.log")],
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.returncode == 0, result.stderr
    assert not [line for line in result.stderr.splitlines() if "warn" in line and "http2" not in line]
    text = (tmp_path / "maillage.conf").read_text()
    assert not re.search("@[A-Z_]+@", text)
    assert "listen 443 ssl http2;" in text
