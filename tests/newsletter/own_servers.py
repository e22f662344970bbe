"""Keeps a test from reaching any server that it has not started, even if the code under test is wrong."""

import socket
from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

import pytest
from django.db import connection


@contextmanager
def refuse_other_servers() -> Iterator[None]:
    """Fail before a name is looked up or a packet leaves, unless it goes to a socket bound in this block.

    The failure is not an `Exception`, so code that tolerates a network error does not hide it.
    """
    servers: list[socket.socket] = []
    bind = socket.socket.bind
    getaddrinfo = socket.getaddrinfo

    def remember(server, address):
        bind(server, address)
        servers.append(server)

    def is_own_server(client, address):
        listening = [server for server in servers if server.fileno() != -1 and server.type == client.type]
        return address in [server.getsockname() for server in listening]

    def confine(method):
        def confined(client, *arguments):
            address = arguments[-1]
            is_reply = client in servers and address[0] == "127.0.0.1" and method.__name__ == "sendto"
            if not is_reply and not is_own_server(client, address):
                client.close()
                pytest.fail(f"This test has started no server at {address}.")
            return method(client, *arguments)

        return confined

    def refuse_lookup(host, *arguments, **options):
        pytest.fail(f"This test may not look up {host}.")

    def look_up(host, *arguments, **options):
        is_allowed = host in ("127.0.0.1", connection.settings_dict["HOST"])
        return (getaddrinfo if is_allowed else refuse_lookup)(host, *arguments, **options)

    methods = {name: confine(getattr(socket.socket, name)) for name in ("connect", "connect_ex", "sendto")}
    lookups = dict.fromkeys(("gethostbyname", "gethostbyname_ex", "gethostbyaddr"), refuse_lookup)
    with (
        patch.multiple(socket.socket, bind=remember, **methods),
        patch.multiple(socket, getaddrinfo=look_up, getfqdn=lambda name="": "site.invalid", **lookups),
    ):
        yield


@pytest.fixture(autouse=True)
def only_own_servers():
    with refuse_other_servers():
        yield
