"""The page that answers at the address of `maillage run` while the database is being prepared."""

import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from html import escape
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from string import Template

from cms.ops.installation.progress import BAR_WIDTH, Step, read_steps

#: The page holds its own style and script, because nothing serves static files yet.
TEMPLATE_PATH = Path(__file__).with_suffix(".html")


def render_progress_page(log: str) -> str:
    """Return the page for what `manage.py prepare` has written so far."""
    steps = read_steps(log)
    step = steps[-1] if steps else Step("Démarrage", 0)
    template = Template(TEMPLATE_PATH.read_text(encoding="utf-8"))
    return template.substitute(step=escape(step.name), done=step.filled + 1, total=BAR_WIDTH + 1)


@contextmanager
def serve_progress_page(listener: socket.socket, read_log: Callable[[], str]) -> Iterator[None]:
    """Answer every GET on a listening socket with the page during the block, and leave the socket open."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(HTTPStatus.SERVICE_UNAVAILABLE)
            self.send_header("Content-Type", "text/html; charset=utf-8")
            self.send_header("Cache-Control", "no-store")
            self.send_header("Retry-After", "1")
            self.end_headers()
            self.wfile.write(render_progress_page(read_log()).encode())

        def handle(self) -> None:
            with suppress(OSError):  # The visitor has left, or the preparation has just ended.
                super().handle()

        def log_message(self, *args: object) -> None:
            """Keep the requests out of the terminal."""

    with ThreadingHTTPServer(listener.getsockname(), Handler, bind_and_activate=False) as server:
        server.socket.close()
        server.socket = listener.dup()
        threading.Thread(target=server.serve_forever, args=[0.1], daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()
