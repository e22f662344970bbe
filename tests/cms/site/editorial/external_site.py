"""A local HTTP server that stands in for an external site and records its requests."""

import socket
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Event, Thread


class ExternalSiteHandler(BaseHTTPRequestHandler):
    def do_HEAD(self):
        self.server.asked.append((self.command, self.path, self.headers["User-Agent"]))
        response = self.server.answers.get(self.path, 404)
        if callable(response):
            response = response(self.command)
        content = response if isinstance(response, bytes) else b""
        if isinstance(response, str):
            self.send_response(302)
            self.send_header("Location", response)
        else:
            self.send_response(200 if content else response)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_HEAD

    def log_message(self, *args):
        """Silence the request log."""


@contextmanager
def serve_external_site(**answers):
    """Run a local HTTP server with one path per keyword argument.

    Each value is a status code, a body (bytes), a redirect URL (str), or a function of the HTTP method that
    returns one of those.
    """
    server = ThreadingHTTPServer(("127.0.0.1", 0), ExternalSiteHandler)
    server.asked = []
    server.answers = {f"/{name}": response for name, response in answers.items()}
    server.url = f"http://127.0.0.1:{server.server_port}"
    thread = Thread(target=server.serve_forever, kwargs={"poll_interval": 0.05})
    thread.start()
    try:
        yield server
    finally:
        server.shutdown()
        thread.join()
        server.server_close()


@contextmanager
def serve_slow_site():
    """Run a server that sends its response headers one byte at a time and never finishes."""
    stop = Event()

    def drip():
        with suppress(OSError):
            client_socket, _ = listener.accept()
            with client_socket:
                client_socket.sendall(b"HTTP/1.1 200 OK\r\nX-Drip: ")
                while not stop.wait(0.05):
                    client_socket.sendall(b"x")

    with socket.create_server(("127.0.0.1", 0)) as listener:
        thread = Thread(target=drip, daemon=True)
        thread.start()
        try:
            yield f"http://127.0.0.1:{listener.getsockname()[1]}/"
        finally:
            stop.set()
            thread.join()
