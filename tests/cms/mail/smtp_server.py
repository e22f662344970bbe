"""A scriptable SMTP server that stores the messages it accepts."""

import socketserver
import threading
from contextlib import contextmanager


class SmtpHandler(socketserver.StreamRequestHandler):
    """The handler of one SMTP session, which follows the server's script.

    The steps are "banner", "ehlo", "auth", "mail", "rcpt", "data" and "dot". For each, the script gives
    a reply ("450 later"), None for the default reply, "drop" to disconnect or "hang" to stay silent.
    For "dot", "take, drop" stores the message and disconnects without replying.
    """

    def handle(self):
        self.server.conversations += 1
        if not self.answer("banner", "220 ready"):
            return
        for line in self.rfile:
            verb = line[:4].strip().upper()
            step = {b"EHLO": "ehlo", b"AUTH": "auth", b"MAIL": "mail", b"RCPT": "rcpt"}.get(verb)
            self.server.commands.append(line.decode().strip())
            if verb == b"QUIT":
                self.send_line("221 bye")
                return
            if verb == b"DATA":
                if not self.take():
                    return
            elif not (self.answer(step, "250 OK") if step else self.send_line("250 OK")):
                return

    def take(self):
        """Handle the DATA command and the message content. Return False if the session is over."""
        script = self.server.script("data")
        if script is not None:
            return self.obey(script)
        self.send_line("354 go on")
        content = b""
        for line in self.rfile:
            if line == b".\r\n":
                return self.taken(content)
            content += line[1:] if line.startswith(b".") else line
            if self.server.drop_in_content:
                return False
        return False

    def taken(self, content):
        script = self.server.script("dot")
        if script in (None, "take, drop") or script.startswith("250"):
            self.server.taken.append(content)
        if script == "take, drop":
            return False
        return self.answer_with(script, "250 taken in charge")

    def answer(self, step, usual):
        return self.answer_with(self.server.script(step), usual)

    def answer_with(self, script, usual):
        return self.send_line(usual) if script is None else self.obey(script)

    def obey(self, script):
        if script == "drop":
            return False
        if script == "hang":
            self.server.released.wait(20)
            return False
        self.send_line(script)
        return not script.startswith("421")

    def send_line(self, line):
        self.wfile.write(f"{line}\r\n".encode())
        return True


class SmtpServer(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True

    def __init__(self):
        super().__init__(("127.0.0.1", 0), SmtpHandler)
        self.scripts = {}
        self.drop_in_content = False
        self.taken = []
        self.commands = []
        self.conversations = 0
        self.released = threading.Event()

    @property
    def port(self):
        return self.server_address[1]

    def script_replies(self, step, *replies):
        """Script the next replies at an SMTP step. Each is used once, then the default reply applies."""
        self.scripts[step] = list(replies)

    def script(self, step):
        replies = self.scripts.get(step)
        return replies.pop(0) if replies else None

    def handle_error(self, request, client_address):
        """Ignore errors, because some tests disconnect the client on purpose."""


@contextmanager
def run_smtp_server():
    """Run a Sink in a background thread and yield it."""
    with SmtpServer() as sink:
        thread = threading.Thread(target=sink.serve_forever, args=(0.02,), daemon=True)
        thread.start()
        try:
            yield sink
        finally:
            sink.released.set()
            sink.shutdown()
            thread.join()
