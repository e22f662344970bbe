"""Mail transports: a step-by-step SMTP client, and a stand-in for sites without a mail server."""

from __future__ import annotations

import smtplib
import socket
import ssl
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import cache
from select import select
from typing import cast

from django.conf import settings
from django.utils.encoding import force_bytes, punycode

from cms.mail import oauth
from cms.mail.bounce_reports import blames_recipient
from cms.mail.rules import LOCAL_DELIVERY_REPLY, clean_header_text, to_envelope_address
from cms.security.token_urls import redact_tokens

#: Servers may limit the number of messages in one session, so the client reconnects after this many.
MAX_MESSAGES_PER_CONNECTION = 100
#: "Service not available, closing transmission channel" (RFC 5321 §4.2.3).
SMTP_SERVICE_CLOSING = 421
SMTP_INVALID_MAILBOX = 553
#: What fits, once in Base64, in the 512 bytes of the AUTH command (RFC 4954 §4). Microsoft's tokens do not.
MAX_INITIAL_RESPONSE_LENGTH = 370


class ServerUnreachableError(Exception):
    """The mail server is unavailable. Nothing was sent, and the message is not at fault.

    The text is the server's own reply, if it gave one. No recipient had been named yet.
    """


class MessageRefusedError(Exception):
    """The server refused this message, with an SMTP code and a reply text."""

    def __init__(self, code: int, reply_text: str) -> None:
        super().__init__(f"{code} {reply_text}")
        self.code = code
        self.reply_text = reply_text


class RecipientRefusedError(MessageRefusedError):
    """The refusal is provably about the recipient: the address is invalid, or its mailbox is dead or full."""


class ConnectionInterruptedError(Exception):
    """The connection broke. If `after_content` is true, the server may still have accepted the message."""

    def __init__(self, reason: str, *, after_content: bool) -> None:
        super().__init__(reason)
        self.after_content = after_content


class SmtpTransport:
    """An SMTP session with the server of EMAIL_URL, opened on first use.

    smtplib's sendmail() is not used, because the "sending" state must be committed between RCPT and DATA.
    Sending a command and reading its reply are separate methods, so that one thread can drive several
    sessions at once.
    """

    def __init__(self) -> None:
        self.connection: smtplib.SMTP | None = None
        self.sent_count = 0

    @property
    def _session(self) -> smtplib.SMTP:
        """The connection, which is open from MAIL FROM until a step fails."""
        return cast(smtplib.SMTP, self.connection)

    @property
    def _socket(self) -> socket.socket:
        return cast(socket.socket, self._session.sock)

    def send_mail_from(self, sender: str) -> None:
        """Send MAIL FROM, connecting first if needed. Raise ServerUnreachableError on failure."""
        if self.sent_count >= MAX_MESSAGES_PER_CONNECTION:
            self.close()
        if self.connection is None:
            self._connect()
        try:
            self._session.putcmd("mail", f"FROM:<{sender}>")
        except (smtplib.SMTPException, OSError) as error:
            raise self._drop_as_unreachable(error) from error

    def read_mail_from_reply(self, *, is_site_sender: bool = True) -> None:
        """Read the reply to MAIL FROM.

        Args:
            is_site_sender: The sender is the site's own address. A server that refuses it would accept no
                message, so the refusal does not count against this one.

        Raises:
            ServerUnreachableError: The connection broke or is closing, or the site's address was refused.
            MessageRefusedError: Another sender address was refused.
        """
        try:
            self._expect(self._session.getreply(), 250)
        except MessageRefusedError as error:
            if error.code != SMTP_SERVICE_CLOSING and not is_site_sender:
                self.abandon()
                raise
            self.drop()
            raise ServerUnreachableError(str(error)) from error
        except (smtplib.SMTPException, OSError) as error:
            raise self._drop_as_unreachable(error) from error

    def send_rcpt_to(self, address: str) -> None:
        """Send RCPT TO. Raise ConnectionInterruptedError on failure."""
        with self._before_final_dot():
            self._session.putcmd("rcpt", f"TO:<{address}>")

    def read_rcpt_to_reply(self) -> None:
        """Read the reply to RCPT TO.

        Raises:
            RecipientRefusedError: The reply blames the recipient.
            MessageRefusedError: The server refused for any other reason.
            ConnectionInterruptedError: The connection broke.
        """
        try:
            with self._before_final_dot():
                self._expect(self._session.getreply(), 250, 251)
        except MessageRefusedError as error:
            if blames_recipient(error.reply_text):
                raise RecipientRefusedError(error.code, error.reply_text) from error
            raise

    def send_data_command(self) -> None:
        """Send DATA. Raise ConnectionInterruptedError on failure."""
        with self._before_final_dot():
            self._session.putcmd("data")

    def send(self, data: bytes) -> None:
        """Read the reply to DATA, then send the content without its final dot.

        A server discards a message that has no final dot (RFC 5321 §4.1.1.4).

        Raises:
            MessageRefusedError: The server refused DATA.
            ConnectionInterruptedError: The connection broke.
        """
        with self._before_final_dot():
            self._expect(self._session.getreply(), 354)
            self._session.send(_stuff_dots(data))

    def send_final_dot(self) -> None:
        """Send the final dot, after which the server may have accepted the message.

        Raises:
            ConnectionInterruptedError: The connection broke.
        """
        with self._before_final_dot():
            # The server should be silent now. A readable socket means that it has closed the connection, or
            # is about to, without accepting the message.
            if select([self._socket], [], [], 0)[0]:
                raise smtplib.SMTPServerDisconnected("closed before the end of the message")
        with self._after_final_dot():
            self._socket.settimeout(settings.OUTBOX_REPLY_TIMEOUT)
            self._session.send(b".\r\n")

    def read_final_reply(self) -> tuple[int, str]:
        """Read the reply to the final dot, and return its SMTP code and text.

        Raises:
            MessageRefusedError: The server refused the message.
            ConnectionInterruptedError: The connection broke.
        """
        with self._after_final_dot():
            reply = self._session.getreply()
            self._socket.settimeout(settings.SMTP_TIMEOUT)
            self.sent_count += 1
            self._expect(reply, 250)
        return reply[0], _get_reply_text(reply)

    @contextmanager
    def _before_final_dot(self) -> Iterator[None]:
        """Handle the errors of a step after which the message has certainly not been accepted."""
        try:
            yield
        except MessageRefusedError as error:
            self._reset_transaction(error.code)
            raise
        except (smtplib.SMTPException, OSError) as error:
            self.drop()
            raise ConnectionInterruptedError(_describe_smtp_error(error), after_content=False) from error

    @contextmanager
    def _after_final_dot(self) -> Iterator[None]:
        """Handle the errors of a step after which the message may have been accepted."""
        try:
            yield
        except MessageRefusedError as error:
            if error.code == SMTP_SERVICE_CLOSING:
                self.drop()
            raise
        except (smtplib.SMTPException, OSError) as error:
            self.drop()
            raise ConnectionInterruptedError(_describe_smtp_error(error), after_content=True) from error

    def abandon(self) -> None:
        """Abort the current mail transaction with RSET."""
        self._reset_transaction()

    def close(self) -> None:
        """Send QUIT and close the connection."""
        if self.connection is not None:
            with suppress(smtplib.SMTPException, OSError):
                self.connection.quit()
        self.drop()

    def drop(self) -> None:
        """Close the connection without sending QUIT."""
        if self.connection is not None:
            self.connection.close()
        self.connection = None
        self.sent_count = 0

    def _drop_as_unreachable(self, error: Exception) -> ServerUnreachableError:
        self.drop()
        reason = _describe_smtp_error(error)
        if isinstance(error, OSError) and not isinstance(error, smtplib.SMTPException | oauth.TokenError):
            reason += f" ({settings.SMTP_HOST}:{settings.SMTP_PORT})"  # With OAuth, there are two hosts.
        return ServerUnreachableError(reason)

    def _connect(self) -> None:
        uses_tls = settings.SMTP_USE_SSL or settings.SMTP_USE_TLS
        context = ssl.create_default_context() if uses_tls else None
        hostname = _get_hostname()
        timeout = settings.SMTP_TIMEOUT
        try:
            if settings.SMTP_USE_SSL:
                self.connection = smtplib.SMTP_SSL(
                    settings.SMTP_HOST, settings.SMTP_PORT, hostname, timeout=timeout, context=context
                )
            else:
                self.connection = smtplib.SMTP(
                    settings.SMTP_HOST, settings.SMTP_PORT, hostname, timeout=timeout
                )
            # The final dot is a small packet of its own, and must not wait for an acknowledgement.
            self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self._session.ehlo_or_helo_if_needed()
            if settings.SMTP_USE_TLS:
                self._session.starttls(context=context)
                self._session.ehlo()
            if uses_oauth():
                self._sign_in_with_token()
            elif settings.SMTP_USER:
                self._session.login(settings.SMTP_USER, settings.SMTP_PASSWORD)
        except (smtplib.SMTPException, OSError) as error:
            raise self._drop_as_unreachable(error) from error

    def _sign_in_with_token(self) -> None:
        response = oauth.make_xoauth2_response(
            settings.SMTP_USER, settings.SMTP_PASSWORD, settings.SMTP_OPTIONS
        )
        # Gmail refuses a token with a challenge, and gives its reply only after an empty line.
        answers = iter([response])
        try:
            self._session.auth(
                "XOAUTH2",
                lambda challenge=None: next(answers, ""),
                initial_response_ok=len(response) <= MAX_INITIAL_RESPONSE_LENGTH,
            )
        except smtplib.SMTPAuthenticationError:
            oauth.forget_tokens()
            raise

    def _expect(self, reply: tuple[int, bytes], *codes: int) -> None:
        if reply[0] == -1:
            raise smtplib.SMTPServerDisconnected("the server says nothing one can read")
        if reply[0] not in codes:
            raise MessageRefusedError(reply[0], _get_reply_text(reply))

    def _reset_transaction(self, code: int | None = None) -> None:
        """Send RSET, or drop the connection if the server has announced that it is closing."""
        if code == SMTP_SERVICE_CLOSING:
            self.drop()
            return
        try:
            self._session.rset()
        except smtplib.SMTPException, OSError:
            self.drop()


class LocalTransport:
    """A transport that sends nothing, for a site without a mail server: see the local mailbox."""

    connection = None

    def _do_nothing(self, *args: object, **kwargs: object) -> None:
        pass

    send_mail_from = read_mail_from_reply = send_rcpt_to = read_rcpt_to_reply = _do_nothing
    send_data_command = send = send_final_dot = abandon = drop = close = _do_nothing

    def read_final_reply(self) -> tuple[int, str]:
        return 250, LOCAL_DELIVERY_REPLY


def is_sending_disabled() -> bool:
    """Return whether the site has no mail server, so that its messages stay in the local mailbox."""
    return settings.OUTBOX_TRANSPORT == "local"


def uses_oauth() -> bool:
    """Return whether the site signs in to its mail server with OAuth, as the owner of one mailbox."""
    return oauth.is_oauth(settings.SMTP_OPTIONS)


def make_transport(local: type[LocalTransport] = LocalTransport) -> SmtpTransport | LocalTransport:
    """Return a new transport of the type set by OUTBOX_TRANSPORT: "smtp" or "local".

    Args:
        local: The class to instantiate for "local".
    """
    classes: dict[str, type[SmtpTransport | LocalTransport]] = {"smtp": SmtpTransport, "local": local}
    return classes[settings.OUTBOX_TRANSPORT]()


def require_envelope_address(address: str) -> str:
    """Return an address in its SMTP envelope form. Raise RecipientRefusedError if it is invalid."""
    ascii_email = to_envelope_address(address)
    if ascii_email is None:
        raise RecipientRefusedError(SMTP_INVALID_MAILBOX, "Cette adresse e-mail n’est pas valide.")
    return ascii_email


@cache
def _get_hostname() -> str:
    """Return the name given in EHLO. It is cached because the lookup can take seconds."""
    return punycode(socket.getfqdn())


def _describe_smtp_error(error: Exception) -> str:
    """Return the reply that refused the connection or the sign-in, or else the cause of a network error."""
    if isinstance(error, smtplib.SMTPResponseException):
        return f"{error.smtp_code} {_get_reply_text((error.smtp_code, force_bytes(error.smtp_error)))}"
    return clean_header_text(str(error))[:200] or type(error).__name__


def _stuff_dots(data: bytes) -> bytes:
    """End the content with CRLF and double each dot that starts a line (RFC 5321 §4.5.2)."""
    data = data if data.endswith(b"\r\n") else data + b"\r\n"
    return (b"." if data.startswith(b".") else b"") + data.replace(b"\r\n.", b"\r\n..")


def _get_reply_text(reply: tuple[int, bytes]) -> str:
    """Return the text of a reply for staff to read, without the tokens of any personal link it quotes."""
    return redact_tokens(clean_header_text(reply[1].decode("utf-8", "replace")))[:300]
