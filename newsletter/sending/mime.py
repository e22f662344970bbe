"""The bytes of a letter: what is the same for everybody is encoded once, what is not is put between.

Rebuilding a message for each person costs ten times more than sending it. A field is set apart by soft line
breaks of quoted-printable (RFC 2045 §6.7), which a reader takes away: no line is ever too long.
"""

import re
from binascii import b2a_qp
from dataclasses import dataclass
from email.header import Header
from email.utils import format_datetime, formataddr, parseaddr, quote
from functools import lru_cache
from html import escape

from django.conf import settings
from django.utils import timezone

from cms.outbox import identity
from cms.outbox.rules import body, envelope_address, one_line
from newsletter.audiences.services import links
from newsletter.letters.rules.fields import PERSONAL, fill, split
from newsletter.sending.services.return_addresses import return_address

#: The header each relay gives back with what it tells of a message (LETTERS_RELAY), and what we say there.
GIVEN_BACK = {
    "brevo": "X-Mailin-custom",
    "mailjet": "X-MJ-EventPayload",
    "mailgun": "X-Mailgun-Variables",
}
LETTER = "letter"
#: The links of a copy lead nowhere: nobody is unsubscribed by whoever tries them.
NOBODY = "essai"
SOFT = b"=\r\n"
PART = (
    "\r\n--{}\r\nContent-Type: text/{}; charset=utf-8\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n"
)
LINE = re.compile(rb"(?<!\r)\n")
LEADING_DOT = re.compile(rb"(?m)^\.")


@lru_cache(maxsize=1024)
def encoded(text):
    """A piece of text in quoted-printable, with nothing a mail server would change.

    Kept for a while: an address is in both parts of a message, and a reason is that of many readers.
    """
    data = LINE.sub(b"\r\n", b2a_qp(body(text).encode(), istext=True))
    # A line that begins with a dot would be given another on its way (RFC 5321 §4.5.2).
    return LEADING_DOT.sub(b"=2E", data)


@dataclass(frozen=True)
class Template:
    """A text cut at its fields: what is between is encoded already."""

    fixed: tuple
    names: tuple
    html: bool

    @classmethod
    def of(cls, text, *, html=False):
        parts = split(text)
        return cls(tuple(encoded(part) for part in parts[::2]), tuple(parts[1::2]), html)

    def filled(self, values):
        """The bytes for one person."""
        made, written = [self.fixed[0]], {}
        for name, after in zip(self.names, self.fixed[1:], strict=True):
            if name not in written:
                said = values.get(name) or PERSONAL.get(name, ("", ""))[1]
                written[name] = encoded(escape(said) if self.html else said)
            made += [SOFT, written[name], SOFT, after]
        return b"".join(made)


class Composer:
    """Makes the messages of one mailing."""

    def __init__(self, campaign):
        self.campaign = campaign
        self.text = Template.of(campaign.text)
        self.html = Template.of(campaign.html, html=True)
        self.sender = envelope_address(parseaddr(settings.LETTERS_FROM)[1])
        self.host = self.sender.rpartition("@")[2]
        self.subject_is_personal = len(split(campaign.subject)) > 1
        self.same_subject = self.subject({})
        self.given_back = GIVEN_BACK.get(settings.LETTERS_RELAY)
        self.same_for_all = _lines(self.headers())

    def return_path(self, delivery):
        """Where the letter comes back to, if it does: it says which one it is."""
        return return_address(self.campaign.pk, delivery.pk)

    def message(self, delivery, address, *, copy=False):
        """The bytes of one message: the same whenever it is sent. address: as the servers are told it. copy:
        what is told of it is not about the reader."""
        reader = ("p", delivery.person_id) if delivery.person_id else ("c", delivery.contact_id)
        token = (
            NOBODY if copy else links.signed_token(*reader, self.campaign.issue.letter_id, delivery.address)
        )
        values = delivery.values | links.foot_links(token)
        # Quoted-printable never writes « =_ »: no text can end a part, nor begin another (RFC 2045 §6.7).
        boundary = f"=_lettre-{self.campaign.pk}-{delivery.pk}"
        own = {
            "Subject": self.subject(values) if self.subject_is_personal else self.same_subject,
            "To": address,
            "Message-ID": f"<c{self.campaign.pk}.d{delivery.pk}@{self.host}>",
            "List-Unsubscribe": f"<{values['desabonnement']}>",
            **({self.given_back: f'{{"{LETTER}": "{delivery.pk}"}}'} if self.given_back and not copy else {}),
            "MIME-Version": "1.0",
            "Content-Type": f'multipart/alternative; boundary="{boundary}"',
        }
        return b"".join(
            [
                self.same_for_all,
                _lines(own),
                PART.format(boundary, "plain").encode(),
                self.text.filled(values),
                PART.format(boundary, "html").encode(),
                self.html.filled(values),
                f"\r\n--{boundary}--\r\n".encode(),
            ]
        )

    def subject(self, values):
        said = one_line(fill(self.campaign.subject, values))
        return Header(said, "utf-8", header_name="Subject").encode(linesep="\r\n")

    def headers(self):
        """RFC 2919, 2369 and 8058: what lets mail software file the letter, and leave it in one click."""
        letter = self.campaign.issue.letter
        name = letter.sender_name or identity.current().name
        return {
            "From": formataddr((one_line(name), self.sender)),
            "Reply-To": envelope_address(letter.reply_to),
            "Date": format_datetime(timezone.localtime(self.campaign.began_at)),
            "List-Id": f"{_ascii(letter.name)} <{letter.list_id}>",
            "List-Unsubscribe-Post": "List-Unsubscribe=One-Click",
            "List-Post": "NO",
            "Auto-Submitted": "auto-generated",
            "X-Auto-Response-Suppress": "OOF, AutoReply",
            "Precedence": "bulk",
            "Content-Language": "fr",
        }


def _lines(headers):
    """Those that have something to say."""
    return "".join(f"{name}: {value}\r\n" for name, value in headers.items() if value).encode("ascii")


def _ascii(name):
    """A name in a header that takes no other letters."""
    name = one_line(name)
    if name.isascii():
        return f'"{quote(name)}"'
    return Header(name, "utf-8", header_name="List-Id").encode(linesep="\r\n")
