"""A fake SMTP server that accepts every e-mail and delivers none.

    python -m benchmarks.mailing_drill.server PORT-FILE [LOG [SECONDS]]

Each Message-ID is appended to LOG before the e-mail is acknowledged. SECONDS is the maximum delay for one
e-mail. Without these arguments, the server replies as fast as it can.
"""

import asyncio
import os
import random
import re
import sys
from pathlib import Path

MESSAGE_ID_PATTERN = re.compile(rb"^Message-ID:\s*(\S+)", re.IGNORECASE | re.MULTILINE)
SMTP_REPLIES = {b"DATA": b"354 go on\r\n", b"QUIT": b"221 bye\r\n"}


class SmtpSession(asyncio.Protocol):
    log = None
    seconds = 0.0

    def connection_made(self, transport):
        self.transport = transport
        self.buffer = bytearray()
        self.in_content = False
        transport.write(b"220 ready\r\n")

    def data_received(self, data):
        self.buffer += data
        while self.process_buffer():
            pass

    def process_buffer(self) -> bool:
        """Reply to the next complete command or message, and return whether the buffer may hold another."""
        if self.in_content:
            if not self.buffer.endswith(b"\r\n.\r\n"):
                return False
            message = bytes(self.buffer)
            self.in_content = False
            self.buffer.clear()
            self.accept_message(message)
            return False
        line, separator, rest = self.buffer.partition(b"\r\n")
        if not separator:
            return False
        self.buffer = rest
        verb = bytes(line[:4]).upper()
        self.in_content = verb == b"DATA"
        self.transport.write(SMTP_REPLIES.get(verb, b"250 OK\r\n"))
        return True

    def accept_message(self, message: bytes) -> None:
        if self.log is None:
            self.transport.write(b"250 taken\r\n")
            return
        loop = asyncio.get_running_loop()
        before = random.random()
        after = random.random()
        loop.call_later(
            before * self.seconds / 2, os.write, self.log, MESSAGE_ID_PATTERN.search(message)[1] + b"\n"
        )
        loop.call_later((before + after) * self.seconds / 2, self.transport.write, b"250 taken\r\n")


async def main(port, log="", seconds="0"):
    if log:
        SmtpSession.log = os.open(log, os.O_WRONLY | os.O_APPEND | os.O_CREAT)
        SmtpSession.seconds = float(seconds)
    server = await asyncio.get_running_loop().create_server(SmtpSession, "127.0.0.1", 0)
    Path(port).write_text(str(server.sockets[0].getsockname()[1]))
    await server.serve_forever()


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
