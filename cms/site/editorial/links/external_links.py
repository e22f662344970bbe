"""An HTTP client for external URLs, protected against server-side request forgery (SSRF).

Page authors choose the URLs that the worker requests, so without protection a link could reach the private
network. A host name is resolved once, all its IP addresses must be public, and the connection is made to the
checked address, which prevents DNS rebinding.
"""

from __future__ import annotations

import ipaddress
import socket
import ssl
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from threading import Timer
from urllib.parse import quote, urljoin, urlsplit

from django.conf import settings

from cms.site.editorial.rules import describe_http_failure

TIMEOUT_SECONDS = 10  # Seconds, to connect and between two reads.
#: The time limit for a URL, redirects included, so that a site that sends one byte at a time cannot block the
#: worker.
MAX_FETCH_SECONDS = 30
MAX_REDIRECTS = 5
DEFAULT_PORTS = {"http": 80, "https": 443}
INVALID_URL_MESSAGE = "Cette adresse n’est pas celle d’un site."
TIMEOUT_MESSAGE = "Le site ne répond pas à temps."
#: IPv6 networks whose last 32 bits are an IPv4 address: NAT64 (RFC 6052), IPv4-compatible and
#: IPv4-translated.
IPV4_EMBEDDING_NETWORKS = [
    ipaddress.ip_network(cidr) for cidr in ("64:ff9b::/96", "::/96", "::ffff:0:0:0/96")
]
LOCAL_NAT64 = ipaddress.ip_network("64:ff9b:1::/48")  # RFC 8215


class UnreachableURLError(Exception):
    """The URL cannot be requested or did not respond. The message gives the reason in French."""


def get_user_agent() -> str:
    return f"Maillage (+{settings.SITE_URL})"


def fetch_status(url: str) -> int:
    """Return the HTTP status of a URL, after following redirects.

    Raises:
        UnreachableURLError: The URL is invalid or private, does not respond, or redirects too many times.
    """

    def ask(url, end):
        answer = _send_request(url, "HEAD", end)
        # Some servers reject HEAD. The body of the GET response is not read.
        return _send_request(url, "GET", end) if answer.status >= 400 else answer

    return _follow_redirects(url, ask)[1].status


@dataclass(frozen=True)
class Download:
    final_url: str
    content: bytes


def fetch_content(url: str, max_bytes: int) -> Download:
    """Download a URL, following redirects.

    Raises:
        UnreachableURLError: The request fails, the status is an error, or the body exceeds max_bytes.
    """
    url, response = _follow_redirects(url, lambda url, end: _send_request(url, "GET", end, max_bytes))
    if response.status >= 400:
        blocked_message = f"Le site refuse les vérifications automatiques ({response.status})."
        raise UnreachableURLError(describe_http_failure(response.status) or blocked_message)
    if len(response.content) > max_bytes:
        raise UnreachableURLError("La réponse du site est trop volumineuse.")
    return Download(url, response.content)


@dataclass(frozen=True)
class FetchResponse:
    status: int
    location: str | None
    content: bytes


def _follow_redirects(url: str, send: Callable[[str, float], FetchResponse]) -> tuple[str, FetchResponse]:
    """Follow redirects and return the final URL and response. send(url, deadline) makes one request."""
    deadline = time.monotonic() + MAX_FETCH_SECONDS
    for _ in range(MAX_REDIRECTS + 1):
        response = send(url, deadline)
        if not (300 <= response.status < 400 and response.location):
            return url, response
        url = _resolve_redirect(url, response.location)
    raise UnreachableURLError("L’adresse provoque une boucle de redirections.")


def _resolve_redirect(url: str, location: str) -> str:
    try:
        return urljoin(url, location)
    except ValueError:
        raise UnreachableURLError("L’adresse redirige vers une adresse non valide.") from None


def _send_request(url: str, method: str, deadline: float, max_bytes: int | None = None) -> FetchResponse:
    """Send one request, which is aborted at the deadline (a time.monotonic() value).

    The body is read only if max_bytes is given. One extra byte is read, to detect a body that is too large.
    """
    scheme, host, port, target = _split_url(url)
    ip_address = resolve_public_ip(host, port)
    try:
        with open_connection(
            scheme, host, port, ip_address, timeout=TIMEOUT_SECONDS, deadline=deadline
        ) as connection:
            connection.request(method, target, headers={"User-Agent": get_user_agent(), "Accept": "*/*"})
            response = connection.getresponse()
            content = response.read(max_bytes + 1) if max_bytes else b""
            if (
                time.monotonic() >= deadline
            ):  # A connection cut at the deadline looks like a normal end of body.
                raise TimeoutError
            return FetchResponse(response.status, response.getheader("Location"), content)
    except TimeoutError as error:
        raise UnreachableURLError(TIMEOUT_MESSAGE) from error
    except (OSError, HTTPException, ValueError) as error:
        if time.monotonic() >= deadline:
            raise UnreachableURLError(TIMEOUT_MESSAGE) from error
        if isinstance(error, ssl.SSLError):
            raise UnreachableURLError("Le certificat du site n’est pas valable.") from error
        raise UnreachableURLError("Le site ne répond pas.") from error


def _split_url(url: str) -> tuple[str, str, int, str]:
    """Return (scheme, host, port, path and query). Raise UnreachableURLError unless the URL is HTTP(S)."""
    try:
        parts = urlsplit(url)
        scheme = parts.scheme.lower()
        port = parts.port
        host = (parts.hostname or "").encode("idna").decode()
        target = quote(parts.path or "/", safe="/%:@!$&'()*+,;=~")
        query = quote(parts.query, safe="/%:@!$&()*+,;=?~")
    except ValueError:  # This includes UnicodeError.
        raise UnreachableURLError(INVALID_URL_MESSAGE) from None
    if not host or scheme not in DEFAULT_PORTS:
        raise UnreachableURLError(INVALID_URL_MESSAGE)
    if query:
        target = f"{target}?{query}"
    return scheme, host, port or DEFAULT_PORTS[scheme], target


def resolve_public_ip(host: str, port: int) -> str:
    """Resolve a host name and return the IP address to connect to.

    Raises:
        UnreachableURLError: The name does not resolve, or one of its addresses is not public.
    """
    try:
        entries = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    except (OSError, UnicodeError) as error:
        raise UnreachableURLError("Ce nom de domaine n’existe pas.") from error
    addresses = [entry[4][0] for entry in entries]
    if not addresses or not all(is_public(address) for address in addresses):
        raise UnreachableURLError("Cette adresse est celle d’un réseau privé : elle n’est pas interrogée.")
    return addresses[0]


def is_public(address: str) -> bool:
    """Return whether an IP address is public: not private, local, reserved or multicast."""
    ip = ipaddress.ip_address(address.partition("%")[0])
    if ip.version == 6:
        if ip.is_site_local or ip in LOCAL_NAT64:
            return False
        ip = ip.ipv4_mapped or ip.sixtofour or _get_embedded_ipv4(ip) or ip
    return ip.is_global and not ip.is_multicast


def _get_embedded_ipv4(address: ipaddress.IPv6Address) -> ipaddress.IPv4Address | None:
    is_embedded = any(address in network for network in IPV4_EMBEDDING_NETWORKS)
    return ipaddress.IPv4Address(int(address) & 0xFFFFFFFF) if is_embedded else None


@contextmanager
def open_connection(
    scheme: str, host: str, port: int, ip_address: str, *, timeout: float, deadline: float
) -> Iterator[HTTPConnection]:
    """Yield an HTTP connection to an IP address that is already resolved, and close it afterwards.

    Args:
        timeout: Seconds, to connect and between two reads.
        deadline: The time.monotonic() value at which the socket is shut down, even during a read. The timeout
            alone never fires for a server that sends one byte at a time.
    """
    sockets = []

    def open_socket(_, timeout, source):
        sock = socket.create_connection((ip_address, port), timeout, source)
        sockets.append(sock.dup())  # The duplicate can be shut down even after TLS wraps the socket.
        if time.monotonic() >= deadline:
            sock.close()
            raise TimeoutError
        return sock

    def cut_off():
        for handle in sockets:
            with suppress(OSError):
                handle.shutdown(socket.SHUT_RDWR)

    if scheme == "http":
        connection = HTTPConnection(host, port, timeout=timeout)
    else:
        connection = HTTPSConnection(host, port, timeout=timeout, context=ssl.create_default_context())
    connection._create_connection = open_socket
    timer = Timer(max(0, deadline - time.monotonic()), cut_off)
    timer.daemon = True
    timer.start()
    try:
        yield connection
    finally:
        timer.cancel()
        timer.join()
        connection.close()
        for handle in sockets:
            handle.close()
