"""The mail server of a journey, and the mailboxes of the people who take part in it."""

from dataclasses import dataclass
from email import message_from_bytes, policy
from email.message import EmailMessage

from bs4 import BeautifulSoup

from cms.mail.message_queue import message_queue
from cms.mail.sender import drain
from cms.ops.jobs.worker import QueueWorker
from tests.calendar_client import CalendarClient


@dataclass
class ReceivedEmail:
    """An e-mail as the SMTP server received it."""

    message: EmailMessage

    @property
    def text(self) -> str:
        """The subject and the plain text, with ordinary single spaces."""
        body = self.message.get_body(("plain",)).get_content()
        return " ".join(f"{self.message['Subject']} {body}".split())

    @property
    def files(self) -> dict[str, bytes]:
        return {part.get_filename(): part.get_content() for part in self.message.iter_attachments()}

    def get_link(self, label: str) -> str:
        """Return the URL of the first link whose text contains a label."""
        html = BeautifulSoup(self.message.get_body(("html",)).get_content(), "html.parser")
        urls = [link["href"] for link in html.find_all("a") if label in " ".join(link.text.split())]
        assert urls, self.text
        return urls[0]


class MailServer:
    """A handler of aiosmtpd, which files each e-mail under the recipients of its envelope."""

    def __init__(self) -> None:
        self.emails: dict[str, list[ReceivedEmail]] = {}

    async def handle_DATA(self, server, session, envelope) -> str:
        email = ReceivedEmail(message_from_bytes(envelope.content, policy=policy.default))
        for address in envelope.rcpt_tos:
            self.emails.setdefault(address, []).append(email)
        return "250 OK"


class Mailbox:
    """The mail of one person, whose calendar applies every meeting request that arrives."""

    def __init__(self, server: MailServer, address: str) -> None:
        self.emails = server.emails.setdefault(address, [])
        self.calendar = CalendarClient(address)
        self.read_count = 0

    def read(self) -> list[ReceivedEmail]:
        """Let the worker do what is waiting, and return the e-mails that were not read yet."""
        QueueWorker(batch=True).run()
        drain(message_queue)
        unread = self.emails[self.read_count :]
        self.read_count += len(unread)
        for email in unread:
            self.calendar.receive(email.message)
        return unread

    def read_one(self, words: str) -> ReceivedEmail:
        """Return the only new e-mail, which must contain some words."""
        unread = self.read()
        assert len(unread) == 1, [email.text for email in unread]
        assert words in unread[0].text
        return unread[0]

    def search(self, words: str) -> ReceivedEmail:
        """Return the latest e-mail that contains some words, whether or not it was read."""
        self.read()
        matches = [email for email in self.emails if words in email.text]
        assert matches, [email.text for email in self.emails]
        return matches[-1]
