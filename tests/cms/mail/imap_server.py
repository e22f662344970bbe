"""A minimal IMAP server that implements only the commands imaplib sends."""

import re
import socketserver
import threading
from contextlib import contextmanager


class ImapHandler(socketserver.StreamRequestHandler):
    def handle(self):
        self.send_line("* OK ready")
        for line in self.rfile:
            tag, _, command = line.decode().strip().partition(" ")
            verb = re.sub("^UID ", "", command).split(" ")[0].lower()
            getattr(self, verb)(command)
            self.send_line(f"{tag} OK done")
            if verb == "logout":
                return

    def send_line(self, line):
        self.wfile.write(line.encode() + b"\r\n")

    def capability(self, asked):
        self.send_line("* CAPABILITY IMAP4REV1")

    def login(self, asked):
        self.server.signed_in = asked.split(" ", 1)[1]

    def select(self, asked):
        self.send_line(f"* {len(self.server.messages)} EXISTS")

    def search(self, asked):
        unseen = [str(key) for key in self.server.messages if not self.server.flags[key]]
        self.send_line(f"* SEARCH {' '.join(unseen)}".rstrip())

    def fetch(self, asked):
        key = int(asked.split(" ")[2])
        raw = self.server.messages[key]
        self.wfile.write(f"* {key} FETCH (UID {key} BODY[] {{{len(raw)}}}\r\n".encode() + raw + b")\r\n")

    def store(self, asked):
        _, _, key, _, flag = asked.split(" ")
        self.server.flags[int(key)].add(flag.strip("()"))

    def expunge(self, asked):
        for key in [key for key, flags in self.server.flags.items() if r"\Deleted" in flags]:
            del self.server.messages[key], self.server.flags[key]

    def logout(self, asked):
        self.send_line("* BYE")


class ImapServer(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True

    def __init__(self):
        super().__init__(("127.0.0.1", 0), ImapHandler)
        self.messages = {}
        self.flags = {}

    def receive(self, raw):
        key = max(self.messages, default=0) + 1
        self.messages[key] = raw
        self.flags[key] = set()
        return key


@contextmanager
def run_imap_server():
    with ImapServer() as server:
        thread = threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True)
        thread.start()
        try:
            yield server
        finally:
            server.shutdown()
            thread.join()
