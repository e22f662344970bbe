"""Tests of the guard that keeps tests off the network. Every socket here is the test's own."""

import socket

import pytest

from tests.newsletter.own_servers import refuse_other_servers


@pytest.mark.parametrize("kind", [socket.SOCK_STREAM, socket.SOCK_DGRAM])
def test_server_started_outside_the_block_is_not_reached(kind):
    with socket.socket(type=kind) as server, socket.socket(type=kind) as client:
        server.bind(("127.0.0.1", 0))
        with refuse_other_servers(), pytest.raises(pytest.fail.Exception, match="no server"):
            if kind == socket.SOCK_STREAM:
                client.connect(server.getsockname())
            else:
                client.sendto(b"?", server.getsockname())


def test_name_is_not_looked_up(monkeypatch):
    looked_up = []
    monkeypatch.setattr(socket, "getaddrinfo", lambda host, port: looked_up.append(host))
    with refuse_other_servers(), pytest.raises(pytest.fail.Exception, match="look up"):
        socket.getaddrinfo("relais.invalid", 25)
    assert looked_up == []
