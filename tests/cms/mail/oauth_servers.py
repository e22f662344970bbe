"""A token endpoint like Microsoft's and Google's, and a Dovecot that asks it about each token."""

import json
import secrets
import socket
import subprocess
import tempfile
import threading
import time
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import parse_qsl

from benchmarks.serving import free_port

MAILBOX = "site@reseau.invalid"
CLIENT_SECRET = "Ab8Q~s.e_c-r+t"
#: The only request that each path accepts.
EXPECTED_REQUESTS = {
    "/reseau.invalid/token": {
        "grant_type": "client_credentials",
        "client_id": "app",
        "client_secret": CLIENT_SECRET,
        "scope": "https://outlook.office365.com/.default",
    },
    "/google/token": {
        "grant_type": "refresh_token",
        "client_id": "app",
        "client_secret": CLIENT_SECRET,
        "refresh_token": "1//0g-refresh",
    },
}
DOVECOT_CONFIGURATION = """
base_dir = {folder}/run
state_dir = {folder}/state
log_path = {folder}/log
listen = 127.0.0.1
protocols = imap submission
ssl = required
ssl_cert = <{folder}/certificate.pem
ssl_key = <{folder}/key.pem
auth_mechanisms = xoauth2
auth_failure_delay = 0
mail_location = maildir:{folder}/mail
submission_relay_host = 127.0.0.1
submission_relay_port = {relay_port}
passdb {{
  driver = oauth2
  args = {folder}/oauth2.conf
}}
userdb {{
  driver = static
  args = uid=nobody gid=nogroup home={folder}/mail
}}
service anvil {{
  unix_listener anvil-auth-penalty {{
    mode = 0
  }}
}}
service imap-login {{
  inet_listener imap {{
    port = 0
  }}
  inet_listener imaps {{
    port = {imap_port}
  }}
}}
service submission-login {{
  inet_listener submission {{
    port = {smtp_port}
  }}
}}
"""


class TokenHandler(BaseHTTPRequestHandler):
    def do_POST(self):
        form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        if self.path == "/introspect":
            self.answer(200, {"active": form["token"] in self.server.tokens, "email": MAILBOX})
        elif self.server.refusal:
            self.answer(401, self.server.refusal)
        elif form != EXPECTED_REQUESTS[self.path]:
            self.answer(400, {"error": "invalid_request"})
        else:
            # Google's tokens fit in an SMTP command, and Microsoft's do not.
            self.server.tokens.append(secrets.token_urlsafe(170 if "google" in self.path else 1300))
            self.answer(
                200, {"token_type": "Bearer", "expires_in": 3599, "access_token": self.server.tokens[-1]}
            )

    def answer(self, status, document):
        body = (document if isinstance(document, str) else json.dumps(document)).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *args):
        pass


@contextmanager
def run_token_endpoint():
    """Yield a server whose `tokens` are the valid ones, and which answers with its `refusal`, if any."""
    with ThreadingHTTPServer(("127.0.0.1", 0), TokenHandler) as server:
        server.tokens, server.refusal, server.url = [], None, f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()


@contextmanager
def run_dovecot(*, introspection_url, relay_port):
    """Run Dovecot's IMAP and submission servers over TLS, and yield their ports and their folder."""
    with tempfile.TemporaryDirectory(dir="/tmp", ignore_cleanup_errors=True) as name:
        folder = Path(name)
        ports = {"imap_port": free_port(), "smtp_port": free_port()}
        folder.chmod(0o755)
        (folder / "mail").mkdir()
        (folder / "mail").chmod(0o777)
        certificate = (
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 -subj /CN=mail "
            "-addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out certificate.pem"
        )
        subprocess.run(certificate.split(), cwd=folder, check=True, capture_output=True)
        (folder / "oauth2.conf").write_text(
            f"introspection_url = {introspection_url}\nintrospection_mode = post\n"
            "username_attribute = email\nactive_attribute = active\nactive_value = true\n"
        )
        (folder / "dovecot.conf").write_text(
            DOVECOT_CONFIGURATION.format(folder=folder, relay_port=relay_port, **ports)
        )
        with subprocess.Popen(["dovecot", "-F", "-c", folder / "dovecot.conf"]) as process:
            try:
                while not _is_listening(ports["smtp_port"]):
                    assert process.poll() is None, "Dovecot did not start."
                    time.sleep(0.02)
                yield SimpleNamespace(folder=folder, **ports)
            finally:
                process.terminate()


def _is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
